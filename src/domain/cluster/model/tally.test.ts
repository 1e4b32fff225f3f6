import { describe, expect, it } from 'vitest';
import { history } from '#testing/arbitrary.ts';
import { aCluster, peerRow } from '#testing/builders.ts';
import { test } from '#testing/property.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { blocksIn } from '#domain/cluster/assembly/assemble.ts';
import { tallyOf } from './tally.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const tallied = (observations: readonly Observation[], ms = 100) => tallyOf([modelOf(observations, ms).streams]);
const own = (tally: ReturnType<typeof tallyOf>, name: string) => tally.servers.get(serverName(name));

describe('a tally', () => {
  test.prop([history])('of several row sets equals the tally of all rows together', (polls) => {
    const replay = new Replay();
    polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
    const blocks = [...blocksIn(replay.model).values()].map(({ rows }) => rows);
    expect(tallyOf(blocks)).toEqual(tallyOf([new Map(replay.model.streams)]));
  });

  it('of no rows is empty', () => {
    expect(tallyOf([])).toMatchObject({ streams: 0, unreachable: [], marks: new Set(), servers: new Map() });
  });

  it('does not grow when computed again', () => {
    const { streams } = modelOf(three.withStream('A', ['n1']).poll(0), 100);
    tallyOf([streams]);
    expect(tallyOf([streams, new Map()])).toMatchObject({ streams: 1 });
    expect(own(tallyOf([streams]), 'n1')).toMatchObject({ replicaCount: 1, single: 1 });
  });
});

describe('the share of a server', () => {
  it('counts its leaderships, replicas and R1 streams', () => {
    const tally = tallied(three.withStream('A', ['n1', 'n2', 'n3']).withStream('B', ['n1']).poll(0));
    expect(own(tally, 'n1')).toEqual({ leads: 2, replicaCount: 2, singleReplicaCount: 1, single: 1, stops: 0 });
    expect(own(tally, 'n2')).toEqual({ leads: 0, replicaCount: 1, singleReplicaCount: 0, single: 0, stops: 0 });
  });

  it("keeps an unresponsive server's replicas, but not the losses that only a responding server can cause", () => {
    const cluster = three.withStream('A', ['n1', 'n2', 'n3']).withStream('B', ['n3']);
    const tally = tallied([...cluster.poll(0), ...cluster.kill('n3').poll(2_000)], 2_100);
    expect(own(tally, 'n3')).toEqual({ leads: 0, replicaCount: 2, singleReplicaCount: 1, single: 0, stops: 0 });
    expect(own(tally, 'n1')).toMatchObject({ stops: 1 });
  });

  it('excludes a replica that a responding server does not report, even if the leader lists it', () => {
    const listed = three.withStream('A', ['n1', 'n2', 'n3']);
    const replies = ['n1', 'n2'].map((name) => listed.placementOf(name, 20));
    const denied = three.placementOf('n3', 20);
    const tally = tallied([...three.liveness(0), ...three.statsz(10), ...replies, denied]);
    expect(own(tally, 'n3')).toBeUndefined();
  });

  it('counts no outage for a peer that is only assigned', () => {
    const two = three.withStream('A', ['n1', 'n2', 'n3'], { rows: { n3: { pending: true, active: null } } });
    const tally = tallied(two.poll(0));
    expect([...tally.servers].map(([name, { stops }]) => [name, stops])).toEqual([
      ['n1', 1],
      ['n2', 1],
      ['n3', 0],
    ]);
  });

  it('counts an outage for a peer that the leader has contact with, even before it responds', () => {
    const cluster = three.withStream('A', ['n1', 'n2'], { rows: { n2: peerRow('n2', { active: 100 }) } });
    const tally = tallied([...three.liveness(0), ...three.statsz(10), cluster.placementOf('n1', 20)]);
    expect(own(tally, 'n2')).toMatchObject({ stops: 1 });
  });
});

describe('a stream counts', () => {
  it('as replicated by its configuration, even with only one peer', () => {
    const cluster = three.withStream('A', ['n1'], { replicas: 3, config: true });
    const tally = tallied(cluster.poll(0));
    expect(tally).toMatchObject({ streams: 1, replicated: 1, surviveOne: 0 });
    expect(own(tally, 'n1')).toMatchObject({ single: 0, stops: 1 });
  });

  it('as uncertain while the number of responding peers is unknown', () => {
    const cluster = three.withStream('A', ['n1', 'n2', 'n3']).withStream('B', ['n1', 'n2', 'n3']);
    const off: Observation = { kind: 'link', at: modelOf([], 60).now, link: 'stale' };
    expect(tallied([...cluster.poll(0), off])).toMatchObject({
      replicated: 2,
      uncertain: 2,
      surviveOne: 0,
      unknown: 2,
    });
  });

  it('as stopped by the loss of either replica when R2', () => {
    const tally = tallied(three.withStream('A', ['n1', 'n2']).poll(0));
    expect([...tally.servers.values()].map(({ stops }) => stops)).toEqual([1, 1]);
    expect(tally).toMatchObject({ surviveOne: 0, replicated: 1 });
  });
});
