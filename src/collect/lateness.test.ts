import { describe, expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { isLate } from '#domain/cluster/model/presence.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { at } from '#testing/builders.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { slowTransport } from '#testing/fakes/slow-link.ts';
import { Replay } from '#testing/replay.ts';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { Collector } from './collector.ts';
import { IntakeRecording } from './intake/recording.ts';

async function watching(roundTrips: Record<string, number> = {}) {
  const clock = fakeClock(at(0));
  const cluster = generateCluster({ servers: 3, streams: 3, accounts: ['APP'], r3Share: 1, now: () => clock.now() });
  const { link, transport } = await slowTransport(cluster, clock);
  for (const [name, ms] of Object.entries(roundTrips)) link.roundTrips.set(name, ms);
  const replay = new Replay();
  const arrived: Observation[] = [];
  const collector = new Collector({
    facts: emptyFacts,
    transport,
    clock,
    recording: new IntakeRecording(),
    accountPrefix: '{account}.$JS.API',
    sink: (observations) => arrived.push(...observations),
    onMissing: () => undefined,
    onError: (error) => {
      throw error;
    },
  });

  /** Everything but a responding server and a healthy stream that is shown in this time, with when it first was. */
  async function during(duration: number) {
    const seen: Record<string, number> = {};
    let wasStale = false;
    for (let ms = 100; ms <= duration; ms += 100) {
      await clock.advance(100);
      if (arrived.length === 0 && ms % 1000 !== 0) continue;
      wasStale ||= arrived.some((one) => one.kind === 'link' && one.link === 'stale');
      const { servers, streams } = replay.then(clock.now() - at(0), arrived.splice(0));
      const words = [
        ...[...servers.values()].map(({ name, presence }) => `${name} ${isLate(presence) ? 'late' : presence.kind}`),
        ...[...streams.values()].map(({ health }) => `stream ${health}`),
        ...replay.findings.map(({ code }) => code),
      ];
      for (const word of words) if (!/ (answering|healthy)$/.test(word)) seen[word] ??= ms;
    }
    if (wasStale) seen['link stale'] = duration;
    return seen;
  }

  void collector.start();
  const atStart = Object.keys(await during(10_000));
  const wordsIn = async (duration: number) => Object.keys(await during(duration));
  const server = (name: string) => replay.model.servers.get(serverName(name));
  return { clock, cluster, link, collector, replay, during, wordsIn, atStart, server };
}

describe('a server that is far away', () => {
  it('is never down or late, and has its round trip', async () => {
    const { atStart, wordsIn, server } = await watching({ n3: 1200 });
    expect(atStart.filter((word) => !word.endsWith('unknown'))).toEqual([]);
    expect(await wordsIn(30_000)).toEqual([]);
    expect(server('n3')).toMatchObject({ mark: 'ok', responseTime: 1200 });
  });

  it.each([1200, 2500])('is late only until its new round trip of %i ms is known', async (ms) => {
    const { link, wordsIn } = await watching();
    link.roundTrips.set('n3', ms);
    expect(await wordsIn(14_000)).toEqual(['n3 late']);
    expect(await wordsIn(20_000)).toEqual([]);
  });

  it('comes back from being down although no round waits that long for it', async () => {
    const { cluster, wordsIn } = await watching({ n3: 1200 });
    nodeOf(cluster, 'n3').up = false;
    expect(await wordsIn(10_000)).toContain('n3 silent');
    nodeOf(cluster, 'n3').up = true;
    await wordsIn(16_000);
    expect(await wordsIn(10_000)).toEqual([]);
  });

  it('does not slow the polls down, because distance is no load', async () => {
    const { during, replay } = await watching({ n3: 1800 });
    await during(20_000);
    const [last, before] = replay.facts.rounds.get('summary')!;
    expect(last!.startedAt - before!.startedAt).toBe(5000);
  });

  it('does not lend its deadline to a near one that has died', async () => {
    const { cluster, during } = await watching({ n3: 1200 });
    await during(200);
    nodeOf(cluster, 'n2').up = false;
    expect((await during(6000))['n2 silent']).toBeLessThanOrEqual(5300);
  });
});

describe('a stall', () => {
  it.each([
    ['another server', 'n2', ['n2 late']],
    ['the connected server', 'n1', []],
  ])('of %s for 1.2 s changes no stream and raises nothing, whenever it begins', async (_, name, expected) => {
    const { link, wordsIn } = await watching();
    const words = new Set<string>();
    for (let time = 0; time < 10; time += 1) {
      link.freeze(name, 1200);
      for (const word of await wordsIn(4200)) words.add(word);
    }
    expect([...words]).toEqual(expected);
  });

  it('leaves a late server without its green, and among those that respond', async () => {
    const { link, during, server, replay } = await watching();
    link.freeze('n2', 2500);
    await during(1500);
    expect(server('n2')?.mark).toBe('unknown');
    expect(replay.model.rounds.get('liveness')).toMatchObject({ late: ['n2'], unresponsive: [] });
  });

  it('is not made a failure by refreshing', async () => {
    const { link, collector, wordsIn } = await watching();
    link.freeze('n2', 2500);
    const words = new Set<string>();
    for (let time = 0; time < 20; time += 1) {
      void collector.refresh();
      for (const word of await wordsIn(200)) words.add(word);
    }
    expect([...words]).toEqual(['n2 late']);
  });

  it('of our own link says nothing about any server', async () => {
    const { link, wordsIn } = await watching();
    link.congest(7000);
    expect(await wordsIn(12_000)).toEqual([]);
  });

  it('of our own process says nothing about any server', async () => {
    const { clock, collector, wordsIn } = await watching();
    void collector.refresh();
    clock.jump(4000);
    expect(await wordsIn(6000)).toEqual([]);
  });
});

describe('a failure', () => {
  it.each([0, 200, 1000])('%i ms into a period is late within 3 s, and down with its impact within 5 s', async (ms) => {
    const { cluster, during } = await watching();
    await during(ms);
    nodeOf(cluster, 'n3').up = false;
    const seen = await during(5000);
    expect(seen['n3 late']).toBeLessThanOrEqual(3000);
    const down = seen['n3 late']! + 2000;
    expect(seen).toMatchObject({ 'n3 silent': down, serverSilent: down, metaOneShort: down });
  });

  it('of the connected server leaves nothing green after 4 s, and blames no server', async () => {
    const { link, during, wordsIn } = await watching();
    await during(200);
    link.freeze('n1', 60_000);
    expect(await wordsIn(4000)).toEqual(['n1 unknown', 'n2 unknown', 'n3 unknown', 'stream unknown', 'link stale']);
  });
});
