import { describe, expect, it } from 'vitest';
import { aCluster, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { planCommand, verdictOf } from './actions.ts';

const key = streamKey(domainName(''), accountId('APP'), streamName('S'));
const command = { kind: 'streamStepDown', stream: key, preferred: null } as const satisfies Command;
const three = aCluster().withServers('n1', 'n2', 'n3', 'n4').withStream('S', ['n1', 'n2', 'n3']);
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (account) => [account, '$JS', 'API'],
};

const modelAt = (observations: readonly Observation[], ms: number) => modelOf(observations, ms);
const plan = (
  observations: readonly Observation[],
  change: Partial<PermitContext> = {},
  ms = 200,
  wish: Command = command,
) => planCommand(modelAt(observations, ms), wish, { ...context, now: at(ms), ...change });
const refused = (reason: string) => ({ kind: 'refused', reason });
const of = (cluster: TestCluster) => plan(cluster.poll(0)).permit;

describe('the permit for a stream leader step-down', () => {
  it('is granted when other peers respond and hold the data', () => {
    expect(plan(three.poll(0))).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', members: ['n1', 'n2', 'n3'] },
      effect: { kind: 'leaderChanges', candidates: ['n2', 'n3'] },
      request: { subject: ['APP', '$JS', 'API', 'STREAM', 'LEADER', 'STEPDOWN', 'S'], body: '' },
      cli: 'nats stream cluster step-down S',
    });
  });

  it('is refused for read-only users, without a connection and without account access', () => {
    expect(plan(three.poll(0), { readOnly: true }).permit).toEqual(refused('readOnly'));
    const off: Observation = { kind: 'link', at: at(100), link: 'stale' };
    expect(plan([...three.poll(0), off]).permit).toEqual(refused('linkNotLive'));
    expect(plan(three.poll(0), { apiPrefix: () => null })).toMatchObject({
      permit: refused('noAccess'),
      request: null,
    });
  });

  it('is refused for an R1, unreported or leaderless stream', () => {
    expect(of(three.withStream('S', ['n1']))).toEqual(refused('oneCopy'));
    expect(of(three.withoutStream('S'))).toEqual(refused('notReported'));
    expect(of(three.changeStream('S', { leader: null }))).toEqual(refused('noLeader'));
  });

  it('is refused while the leader is not responding', () => {
    const dead = [...three.poll(0), ...three.kill('n1').poll(100)];
    expect(plan(dead).permit).toEqual(refused('leaderSilent'));
  });

  it('is refused when only a bare quorum responds, since one more failure would break the election', () => {
    const dead = [...three.poll(0), ...three.kill('n3').poll(100)];
    expect(plan(dead).permit).toEqual(refused('noSpareVote'));
  });

  it('is refused when the leader has no contact with any other peer', () => {
    const rows = { n2: peerRow('n2', { active: 30_000 }), n3: peerRow('n3', { active: 30_000 }) };
    expect(of(three.changeStream('S', { rows }))).toEqual(refused('noOtherMember'));
  });

  it('is refused on data older than two polls, even while liveness checks continue', () => {
    const rounds = three.rounds(2_000, 9);
    expect(plan([...three.poll(0), ...rounds], {}, 10_900).permit).toEqual({ kind: 'allowed' });
    expect(plan([...three.poll(0), ...rounds], {}, 18_900).permit).toEqual(refused('dataTooOld'));
    expect(plan(three.poll(0), {}, 13_000).permit).toEqual(refused('dataTooOld'));
  });

  it('is refused during a membership change', () => {
    const growing = three.changeStream('S', { on: ['n1', 'n2', 'n3', 'n4'], replicas: 3, config: true });
    expect(of(growing)).toEqual(refused('changing'));
  });

  it('accepts a preferred server from 2.11 on, and only an eligible one', () => {
    const wish = (name: string) => ({ ...command, preferred: serverName(name) });
    expect(plan(three.poll(0), {}, 200, wish('n3'))).toMatchObject({
      permit: { kind: 'allowed' },
      request: { body: '{"placement":{"preferred":"n3"}}' },
      cli: 'nats stream cluster step-down S --preferred=n3',
    });
    expect(plan(three.poll(0), {}, 200, wish('n4')).permit).toEqual(refused('preferredUnfit'));
    const old = three.changeServer('n4', { version: '2.10.27' });
    expect(plan(old.poll(0), {}, 200, wish('n3')).permit).toEqual(refused('versionTooOld'));
  });

  it('quotes names for the shell', () => {
    const name = "x'; rm -rf ~";
    const hostile = aCluster().withServers('n1', 'n2', 'n3').withStream(name, ['n1', 'n2', 'n3']);
    const wish = { ...command, stream: streamKey(domainName(''), accountId('APP'), streamName(name)) };
    expect(plan(hostile.poll(0), {}, 200, wish).cli).toBe(`nats stream cluster step-down 'x'\\''; rm -rf ~'`);
  });
});

describe('a stream leader step-down', () => {
  const before = plan(three.poll(0));
  const then = (cluster: TestCluster) => verdictOf(modelAt([...three.poll(0), ...cluster.poll(300)], 500), before);

  it('is done when another peer claims leadership', () => {
    const done = { kind: 'done', result: { kind: 'leads', leader: 'n2' } };
    expect(then(three.changeStream('S', { leader: 'n2' }))).toEqual(done);
  });

  it('stays open with the old leader, no leader, or a deleted stream', () => {
    expect(then(three)).toEqual({ kind: 'open', reason: 'timeout' });
    expect(then(three.changeStream('S', { leader: null }))).toEqual({ kind: 'open', reason: 'leaderless' });
    expect(verdictOf(modelAt(three.withoutStream('S').poll(0), 200), before)).toMatchObject({ kind: 'open' });
  });
});
