import { describe, expect, it } from 'vitest';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { fakeTransport } from '#testing/fakes/fake-transport.ts';
import { replay } from '#testing/replay-recording.ts';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { cutRoute } from '#testing/scripted-server/links.ts';
import { Collector } from '#collect/collector.ts';
import { IntakeRecording } from '#collect/intake/recording.ts';

async function running(servers = 5) {
  const clock = fakeClock();
  const cluster = generateCluster({ servers, streams: 3, accounts: ['APP'], now: () => clock.now() });
  const transport = fakeTransport(cluster, clock);
  const recording = new IntakeRecording();
  const seen: Observation[] = [];
  const collector = new Collector({
    facts: emptyFacts,
    transport,
    clock,
    recording,
    accountPrefix: '{account}.$JS.API',
    sink: (observations) => seen.push(...observations),
    onMissing: () => undefined,
    onError: (error) => {
      throw error;
    },
  });
  const starting = collector.start();
  await clock.advance(200);
  expect(await starting).toMatchObject({ ok: true });
  const asked = (what: string, from = 0) =>
    transport.requests.slice(from).filter(({ subject }) => subject.endsWith(`PING.${what}`));
  return { clock, cluster, transport, collector, recording, seen, asked };
}

describe('links between servers', () => {
  it('are not polled unless watched', async () => {
    const { clock, asked } = await running();
    await clock.advance(120_000);
    expect([...asked('ROUTEZ'), ...asked('GATEWAYZ'), ...asked('LEAFZ')]).toEqual([]);
  });

  it('are polled with compression as soon as they are watched, then every 3 s', async () => {
    const { clock, collector, asked, transport } = await running();
    collector.setTopology(true);
    await clock.advance(0);
    for (const what of ['ROUTEZ', 'GATEWAYZ', 'LEAFZ']) expect(asked(what)).toMatchObject([{ gzip: true }]);
    await clock.advance(10_000);
    const from = transport.requests.length;
    await clock.advance(60_000);
    for (const what of ['ROUTEZ', 'GATEWAYZ', 'LEAFZ']) expect(asked(what, from)).toHaveLength(20);
  });

  it('stop being polled when the watch ends or the tab is hidden', async () => {
    const { clock, collector, asked, transport } = await running();
    collector.setTopology(true);
    await clock.advance(6000);
    collector.setVisible(false);
    await clock.advance(6000);
    const hidden = transport.requests.length;
    await clock.advance(20_000);
    expect(asked('ROUTEZ', hidden)).toEqual([]);
    collector.setVisible(true);
    await clock.advance(0);
    expect(asked('ROUTEZ', hidden)).toHaveLength(1);
    collector.setTopology(false);
    await clock.advance(6000);
    const left = transport.requests.length;
    await clock.advance(20_000);
    expect(asked('ROUTEZ', left)).toEqual([]);
  });

  it('are polled immediately when a server stops responding, then every second while they may change', async () => {
    const { clock, cluster, collector, asked, transport } = await running();
    collector.setTopology(true);
    await clock.advance(20_000);
    nodeOf(cluster, 'n5').up = false;
    const from = transport.requests.length;
    await clock.advance(10_000);
    expect(asked('ROUTEZ', from).length).toBeGreaterThanOrEqual(6);
    await clock.advance(12_000);
    const settled = transport.requests.length;
    await clock.advance(20_000);
    expect(asked('ROUTEZ', settled)).toHaveLength(6);
  });

  it('are polled less often in large clusters, where replies grow quadratically', async () => {
    const { clock, collector, asked, transport } = await running(45);
    collector.setTopology(true);
    await clock.advance(40_000);
    const from = transport.requests.length;
    await clock.advance(60_000);
    expect(asked('ROUTEZ', from)).toHaveLength(2);
  });

  it('yield observations for every server, and the same ones when replayed from a recording', async () => {
    const { clock, cluster, collector, recording, seen } = await running(3);
    cutRoute(cluster, 'n1', 'n3');
    collector.setTopology(true);
    await clock.advance(200);
    const facts = seen.reduce(observe, emptyFacts());
    const peers = [...facts.links.routes].map(([name, { value }]) => [name, ...value.map(({ remote }) => remote)]);
    expect(peers.map(([name, ...others]) => [name, ...others.sort()].join(' ')).sort()).toEqual(
      ['n1 n2', 'n2 n1 n3', 'n3 n2'].sort(),
    );
    expect(facts.rounds.get('routes')).toMatchObject([
      { answered: expect.arrayContaining(['n1', 'n2', 'n3']) as unknown },
    ]);
    const again: Observation[] = [];
    expect(replay(recording.export(), (observations) => again.push(...observations))).toBe(0);
    expect(again.reduce(observe, emptyFacts()).links).toEqual(facts.links);
  });
});
