import { describe, expect, it } from 'vitest';
import { aCluster, at, streamConfig, streamState } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { SourceFacts } from '#domain/replies/jsz.ts';
import { conditionMark, conditionOf, conditions, intakeOf, type IntakeStatus } from './health.ts';

const config = streamConfig({ name: 'S', replicas: 3 });
const state = { ...streamState(100), messages: 100, bytes: 10_000 };
const origin: SourceFacts = { name: 'ORIGIN', lag: 0, active: 300, error: null };

describe('the intake of a stream', () => {
  it.each<[string, Partial<typeof config>, readonly SourceFacts[], IntakeStatus]>([
    ['without limits', {}, [], 'open'],
    ['that is sealed', { sealed: true, discard: 'new', maxMessages: 100 }, [], 'sealed'],
    ['that rejects messages beyond its message limit', { discard: 'new', maxMessages: 100 }, [], 'full'],
    ['one message below that', { discard: 'new', maxMessages: 101 }, [], 'open'],
    ['with room for none of the usual size', { discard: 'new', maxBytes: 10_099 }, [], 'full'],
    ['with room for one', { discard: 'new', maxBytes: 10_101 }, [], 'open'],
    ['that drops old messages for new ones', { maxMessages: 100, maxBytes: 10_000 }, [], 'open'],
    ['whose upstream is in contact', {}, [{ ...origin, lag: 5_000 }], 'open'],
    ['with one upstream out of contact', {}, [origin, { ...origin, active: 10_001 }], 'stalled'],
    ['whose upstream was never seen', {}, [{ ...origin, active: null }], 'stalled'],
    ['whose upstream returns an error', {}, [{ ...origin, error: 'stream not found' }], 'stalled'],
  ])('%s', (_, change, origins, intake) => {
    expect(intakeOf({ config: { ...config, ...change }, state, upstreams: origins, ledFor: null })).toBe(intake);
  });

  it('is not stalled by a never-seen upstream until the inactivity limit has passed', () => {
    const origins = [{ ...origin, active: null }];
    const after = (ledFor: number) => intakeOf({ config, state, upstreams: origins, ledFor });
    expect([0, 10_000, 10_001].map(after)).toEqual(['open', 'open', 'stalled']);
  });

  it('is not blocked by data that is not known yet', () => {
    expect(intakeOf({ config: null, state: null, upstreams: [], ledFor: null })).toBe('open');
  });
});

describe('the condition of a stream', () => {
  it('is the worse of its replica health and its intake', () => {
    expect(conditionOf({ health: 'healthy', intake: 'sealed', replicas: [] })).toBe('sealed');
    expect(conditionOf({ health: 'reduced', intake: 'sealed', replicas: [] })).toBe('reduced');
    expect(conditionOf({ health: 'reduced', intake: 'full', replicas: [] })).toBe('full');
    expect(conditionOf({ health: 'noQuorum', intake: 'full', replicas: [] })).toBe('noQuorum');
    expect(conditionOf({ health: 'catchingUp', intake: 'open', replicas: [] })).toBe('catchingUp');
  });

  it('is green only when everything works or the stream is sealed', () => {
    expect(conditions.filter((condition) => conditionMark[condition] === 'ok')).toEqual(['sealed', 'healthy']);
  });
});

describe('a stream without a leader', () => {
  const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']);

  it('is electing for 15 s and leaderless after that', () => {
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    const health = (ms: number) => {
      replay.then(ms + 100, cluster.changeStream('S', { leader: null }).poll(ms));
      return replay.stream('S')?.health;
    };
    expect([5_000, 10_000, 15_000, 20_000].map(health)).toEqual(['electing', 'electing', 'electing', 'leaderless']);
    expect(replay.stream('S')).toMatchObject({ mark: 'crit', group: { leadership: { since: at(5_020) } } });
  });
});
