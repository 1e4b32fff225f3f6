import { describe, expect, it } from 'vitest';
import { anyScenario, type PolledScenario } from '#testing/arbitrary.ts';
import { aCluster, at, live, peerOf, type TestCluster } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { fold, modelOf, Replay } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamName, type ServerName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { advanceModel } from './model-state.ts';

const works = ({ group: { quorum } }: Pick<StreamModel, 'group'>) => quorum.have !== null && quorum.have >= quorum.need;
const isReplicated = ({ group, configuredReplicas: replicas }: StreamModel) =>
  group.quorum.of > 1 || (replicas ?? 1) > 1;

/** The model after a history, and a function that returns it with one more server dead. */
function endOf({ polls, cluster }: PolledScenario) {
  const replay = new Replay();
  polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
  const ms = polls.length * 2_000;
  const without = (name: ServerName): ClusterModel => {
    const dead = cluster.kill(name).poll(ms);
    return advanceModel(replay.picture, fold([live(), ...polls.flat(), ...dead]), at(ms + 500)).model;
  };
  return { model: replay.model, up: cluster.up, without };
}

/** Counts streams that are healthy in the first model but not in the second. */
function countLost(
  before: ClusterModel,
  after: ClusterModel,
  wasWell: (row: StreamModel) => boolean,
  isWell: (row: StreamModel) => boolean,
): number {
  return [...before.streams].filter(([key, row]) => {
    const next = after.streams.get(key);
    return wasWell(row) && !(next && isWell(next));
  }).length;
}

describe('the impact of the next failure', () => {
  test.prop([anyScenario])('is what actually stops when that server fails', (history) => {
    const { model, up, without } = endOf(history);
    fc.pre(up.length > 1);
    const reported = new Map(model.summary.nextLoss.map(({ server, stops }) => [server, stops]));
    for (const name of up) {
      const stopped = countLost(model, without(name), (row) => isReplicated(row) && works(row), works);
      expect([name, reported.get(name) ?? 0]).toEqual([name, stopped]);
    }
    for (const name of reported.keys()) expect(up).toContain(name);
  });

  test.prop([anyScenario])('on R1 streams is the number that no server holds afterwards', (history) => {
    const { model, up, without } = endOf(history);
    fc.pre(up.length > 1);
    const reported = new Map(model.summary.single.map(({ server, streams }) => [server, streams]));
    for (const name of up) {
      const gone = countLost(
        model,
        without(name),
        (row) => !isReplicated(row) && row.source === 'reported',
        ({ source }) => source === 'reported',
      );
      expect([name, reported.get(name) ?? 0]).toEqual([name, gone]);
    }
  });

  test.prop([anyScenario])('on the meta group names exactly the servers it needs for quorum', (history) => {
    const { model, up, without } = endOf(history);
    fc.pre(up.length > 1);
    const has = ({ metas }: ClusterModel) =>
      [...metas.values()].every(({ quorum: { have, need } }) => (have ?? 0) >= need);
    for (const name of up)
      expect([name, model.summary.metaNextLoss.includes(name)]).toEqual([name, has(model) && !has(without(name))]);
  });

  test.prop([anyScenario])('spares exactly the streams that survive any single failure', (history) => {
    const { model, up, without } = endOf(history);
    fc.pre(up.length > 1);
    const after = up.map(without);
    const survivors = [...model.streams].filter(
      ([key, row]) =>
        isReplicated(row) &&
        works(row) &&
        after.every(({ streams }) => {
          const next = streams.get(key);
          return next !== undefined && works(next);
        }),
    );
    expect(model.summary.surviveOne).toBe(survivors.length);
  });
});

describe('the headline counts', () => {
  test.prop([anyScenario])('match the rows', (history) => {
    const { model } = endOf(history);
    const rows = [...model.streams.values()];
    const withHealth = (health: StreamModel['health']) => rows.filter((row) => row.health === health).length;
    expect(model.summary).toMatchObject({
      servers: model.servers.size,
      streams: rows.length,
      replicated: rows.filter(isReplicated).length,
      uncertain: rows.filter((row) => isReplicated(row) && row.spare === null).length,
      unreachable: withHealth('unreachable'),
      unknown: withHealth('unknown'),
      noQuorum: withHealth('noQuorum'),
      electing: withHealth('electing'),
    });
  });

  test.prop([anyScenario])('classify every replicated stream as surviving, not surviving or unknown', (history) => {
    const { replicated, surviveOne, uncertain } = endOf(history).model.summary;
    const doomed = [...endOf(history).model.streams.values()].filter((row) => isReplicated(row) && row.spare === 0);
    expect(surviveOne + uncertain + doomed.length).toBe(replicated);
  });

  test.prop([anyScenario])('list each server once, as responding, not responding or unknown', (history) => {
    const { servers, summary } = endOf(history).model;
    const responding = [...servers.values()].filter(({ presence }) => presence.kind === 'answering');
    const named = [
      ...responding.map(({ name }) => name),
      ...summary.unresponsive.map(({ server }) => server),
      ...summary.unknownServers,
    ];
    expect([...named].sort()).toEqual([...servers.keys()].sort());
  });
});

describe('the summary', () => {
  const three = aCluster().withServers('n1', 'n2', 'n3');
  const summaryOf = (observations: readonly Observation[], ms = 100) => modelOf(observations, ms).summary;
  const after = (cluster: TestCluster, ...dead: readonly string[]) =>
    summaryOf([...cluster.poll(0), ...cluster.kill(...dead).poll(2_000)], 2_100);

  it('sorts possible losses by size, then by name', () => {
    const cluster = three
      .withStream('A', ['n3'])
      .withStream('B', ['n3'])
      .withStream('C', ['n2'])
      .withStream('D', ['n1']);
    expect(summaryOf(cluster.poll(0)).single).toEqual([
      { server: 'n3', streams: 2 },
      { server: 'n1', streams: 1 },
      { server: 'n2', streams: 1 },
    ]);
  });

  it('lists never-seen servers first, then unresponsive ones by longest outage', () => {
    const four = three.withServers('n4');
    const replay = new Replay();
    replay.then(100, four.kill('n4').poll(0));
    replay.then(2_100, four.kill('n4', 'n3').poll(2_000));
    replay.then(4_100, four.kill('n4', 'n3', 'n2').poll(4_000));
    expect(replay.model.summary.unresponsive).toEqual([
      { server: 'n4', since: null },
      { server: 'n3', since: at(20) },
      { server: 'n2', since: at(2_020) },
    ]);
  });

  it('is healthy only while every server responds and every stream is healthy', () => {
    expect(summaryOf(three.withStream('A', ['n1', 'n2', 'n3']).poll(0)).mark).toBe('ok');
    expect(summaryOf(three.poll(0)).mark).toBe('ok');
  });

  it('gets more severe with each problem', () => {
    const wide = three.withStream('A', ['n1', 'n2', 'n3']);
    expect(after(wide, 'n3').mark).toBe('warn');
    expect(after(wide.withStream('L', ['n3']), 'n3').mark).toBe('crit');
    expect(after(wide, 'n2', 'n3').mark).toBe('crit');
    expect(summaryOf(wide.changeStream('A', { leader: null }).poll(0)).mark).toBe('busy');
  });

  it('warns about an unresponsive server even if it stores nothing', () => {
    const other = three.withServer('edge', { jetstream: false }).withMetaLeader('n1');
    expect(after(other, 'edge')).toMatchObject({ mark: 'warn', unresponsive: [{ server: 'edge' }], noQuorum: 0 });
  });

  it('is unknown without a live connection or without servers, whatever the rows say', () => {
    const off: Observation = { kind: 'link', at: at(50), link: 'stale' };
    expect(summaryOf([...three.poll(0), off]).mark).toBe('unknown');
    expect(summaryOf([]).mark).toBe('unknown');
  });

  it('counts as stranded only streams that are unavailable because their servers are not responding', () => {
    const cluster = three.withStream('A', ['n3']).withStream('B', ['n3']);
    expect(after(cluster, 'n3')).toMatchObject({ unreachable: 2, stranded: 2 });
  });

  it('counts a stream known only by name as stranded while a server that may hold it is not responding', () => {
    const names: Observation = { kind: 'names', at: at(10), account: accountId('APP'), names: [streamName('HIDDEN')] };
    const access: Observation = { kind: 'access', at: at(5), account: accountId('APP'), access: 'prefix' };
    expect(summaryOf([...three.kill('n3').poll(0), access, names])).toMatchObject({ unreachable: 1, stranded: 1 });
  });

  it('reports unnamed peers, which may hold streams known only by name', () => {
    const names: Observation = { kind: 'names', at: at(10), account: accountId('APP'), names: [streamName('HIDDEN')] };
    const access: Observation = { kind: 'access', at: at(5), account: accountId('APP'), access: 'prefix' };
    const five = three.withServers('n4', 'n5').killAndForget('n5');
    const reported = summaryOf([...five.poll(0), access, names]);
    expect(reported).toMatchObject({
      mark: 'crit',
      unresponsive: [],
      unnamedPeers: [peerOf('n5')],
      unreachable: 1,
      stranded: 0,
    });
  });

  it('counts the streams of all accounts that clients can open as buckets', () => {
    const cluster = ['KV_a', 'OBJ_a', 'KV_', 'KV_ü', 'KVS']
      .reduce((all, name) => all.withStream(name, ['n1']), three)
      .withStream('KV_a', ['n2'], { account: 'OTHER' });
    expect(summaryOf(cluster.poll(0)).buckets).toEqual({ keyValue: 2, objects: 1 });
  });

  it('lists accounts that may have missing streams, and none while every server responds', () => {
    const cluster = three.withStream('A', ['n1']).withStream('B', ['n2'], { account: 'OTHER' });
    expect(summaryOf(cluster.poll(0)).unseenAccounts).toEqual([]);
    expect(after(cluster, 'n3').unseenAccounts).toEqual(['APP', 'OTHER']);
  });

  it('does not list a non-peer as critical to the meta group', () => {
    const two = three.withMembers(['n1', 'n2']);
    expect(summaryOf(two.poll(0)).metaNextLoss).toEqual(['n1', 'n2']);
    expect(summaryOf(three.poll(0)).metaNextLoss).toEqual([]);
  });

  it('does not list a peer with JetStream disabled, since it has no vote to lose', () => {
    const five = aCluster().withServers('n1', 'n2', 'n3', 'n4').withMembers(['n1', 'n2', 'n3', 'n4']);
    const off = five.changeServer('n4', { jetstream: false });
    const summary = summaryOf(off.poll(0));
    expect(modelOf(off.poll(0), 100).metas.get(domainName(''))?.quorum).toEqual({ have: 3, need: 3, of: 4 });
    expect(summary.metaNextLoss).toEqual([serverName('n1'), serverName('n2'), serverName('n3')]);
  });
});
