import { describe, expect, it } from 'vitest';
import { anyScenario } from '#testing/arbitrary.ts';
import { aCluster, aConsumer, at, live, type TestCluster } from '#testing/builders.ts';
import { rowsOf, subsetsUpTo } from '#testing/failure-impact.ts';
import { fc, test, tries } from '#testing/property.ts';
import { fold, modelOf, Replay } from '#testing/replay.ts';
import { accountId, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { advanceModel } from '#domain/cluster/assembly/model-state.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { failureImpactOf, storedTotals } from './failure-impact.ts';

const names = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name).sort();
const servers = (...list: readonly string[]) => list.map(serverName);

const works = ({ group: { quorum } }: Pick<StreamModel, 'group'>) => quorum.have !== null && quorum.have >= quorum.need;

describe('the failure impact', () => {
  test.prop([anyScenario], tries(1_000))(
    'matches what the console shows once those servers are really lost, for every set of up to three',
    ({ polls, cluster }) => {
      const replay = new Replay();
      polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
      const ms = polls.length * 2_000;
      const facts = fold([live(), ...polls.flat()]);
      const before = rowsOf(replay.model);
      for (const lost of subsetsUpTo(cluster.up, 3)) {
        if (lost.length === cluster.up.length) continue;
        const after = advanceModel(replay.picture, fold(cluster.kill(...lost).poll(ms), facts), at(ms + 500)).model;
        const report = failureImpactOf(before, lost);
        const stopped = before.streams.filter((row) => {
          const next = after.streams.get(row.key);
          return works(row) && !(next && works(next));
        });
        const unreachable = before.streams.filter(
          (row) => row.source === 'reported' && after.streams.get(row.key)?.source !== 'reported',
        );
        expect({
          lost,
          stops: names(report.streams.stops),
          unreachable: names(report.streams.unreachable),
          metas: report.metas.map(({ after: { have } }) => have),
        }).toEqual({
          lost,
          stops: names(stopped),
          unreachable: names(unreachable),
          metas: [...after.metas.values()].map(({ quorum }) => quorum.have),
        });
      }
    },
  );

  test.prop([anyScenario, fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5'])])(
    'puts each stream in exactly one of: keeps running, stops, already stopped, unknown',
    ({ polls }, lost) => {
      const cluster = rowsOf(modelOf(polls.flat(), polls.length * 2_000));
      const { stops, without, notKnown, keep, moves, unreachable } = failureImpactOf(cluster, servers(...lost)).streams;
      expect(stops.length + without.length + notKnown.length + keep).toBe(cluster.streams.length);
      expect(new Set([...stops, ...without, ...notKnown, ...moves]).size).toBe(
        stops.length + without.length + notKnown.length + moves.length,
      );
      for (const row of unreachable) expect([...stops, ...without]).toContain(row);
    },
  );
});

const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');
const ask = (cluster: TestCluster, lost: readonly string[], more: readonly Observation[] = []) =>
  failureImpactOf(rowsOf(modelOf([...cluster.poll(0), ...more], 100)), servers(...lost));

describe('without some servers', () => {
  it('the meta group has the resulting quorum counts, and a new leader if its own is lost', () => {
    expect(ask(five, ['n1', 'n2']).metas).toMatchObject([
      { fate: 'keeps', before: { have: 5 }, after: { have: 3, need: 3, of: 5 }, moves: 'n1' },
    ]);
    expect(ask(five, ['n2', 'n3']).metas).toMatchObject([{ fate: 'keeps', moves: null }]);
    expect(ask(five, ['n1', 'n2', 'n3']).metas).toMatchObject([{ fate: 'stops', after: { have: 2 }, moves: null }]);
    expect(ask(five.kill('n3', 'n4', 'n5'), ['n1']).metas).toMatchObject([{ fate: 'without', after: { have: 1 } }]);
  });

  it('streams led by them elect a new leader if they can', () => {
    const cluster = five.withStream('LED', ['n1', 'n2', 'n3']).withStream('HELD', ['n2', 'n1', 'n3']);
    expect(names(ask(cluster, ['n1']).streams.moves)).toEqual(['LED']);
    expect(ask(cluster, ['n1', 'n2']).streams).toMatchObject({ moves: [], keep: 0 });
  });

  it('a stream stored only on them is unavailable, and its contents are counted', () => {
    const { streams } = ask(five.withStream('ONE', ['n4']).withStream('TWO', ['n4', 'n5']), ['n4', 'n5']);
    expect(names(streams.unreachable)).toEqual(['ONE', 'TWO']);
    expect(storedTotals(streams.unreachable)).toEqual({ single: 1, messages: 200, bytes: 2_048 });
  });

  it('streams that already lacked quorum are not attributed to the failure', () => {
    const cluster = five.withStream('A', ['n1', 'n2', 'n3']).withStream('B', ['n1', 'n4', 'n5']);
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    const model = replay.then(2_100, cluster.kill('n2', 'n3').poll(2_000));
    const { streams } = failureImpactOf(rowsOf(model), servers('n4', 'n5'));
    expect([names(streams.stops), names(streams.without)]).toEqual([['B'], ['A']]);
  });

  it('a stream that only its account lists, on unknown servers, stays unknown', () => {
    const reported: Observation[] = [
      { kind: 'access', at: at(5), account: accountId('APP'), access: 'prefix' },
      { kind: 'names', at: at(60), account: accountId('APP'), names: [streamName('HIDDEN')] },
    ];
    expect(names(ask(five.kill('n5'), ['n1'], reported).streams.notKnown)).toEqual(['HIDDEN']);
  });

  it('every stream, meta group and server is unknown while the connection is down', () => {
    const off: Observation = { kind: 'link', at: at(50), link: 'stale' };
    const report = ask(five.withStream('A', ['n1', 'n2', 'n3']), ['n1'], [off]);
    expect(report).toMatchObject({ lost: [], notKnown: ['n1'], metas: [{ fate: 'notKnown' }], streams: { keep: 0 } });
    expect(names(report.streams.notKnown)).toEqual(['A']);
  });

  it('an unresponsive server counts as already lost, and an unrecognized one as unknown', () => {
    const replay = new Replay();
    replay.then(100, five.poll(0));
    const model = replay.then(2_100, five.kill('n5').poll(2_000));
    const report = failureImpactOf(rowsOf(model), servers('n5', 'n1', 'zz', 'n1'));
    expect(report).toMatchObject({ lost: ['n1'], unresponsive: ['n5'], notKnown: ['zz'], remaining: 3 });
  });

  it('their connections move to the others, and the total is unknown if any count is', () => {
    const cluster = rowsOf(modelOf(five.poll(0), 100));
    const each = cluster.servers[0]?.load?.connections ?? Number.NaN;
    expect(failureImpactOf(cluster, servers('n1', 'n2')).connections).toBe(2 * each);
    const mute = cluster.servers.map((server) => (server.name === 'n2' ? { ...server, load: null } : server));
    expect(failureImpactOf({ ...cluster, servers: mute }, servers('n1', 'n2')).connections).toBeNull();
    expect(failureImpactOf(cluster, []).connections).toBe(0);
  });

  it('a consumer stops on its own or with its stream', () => {
    const group = (leader: string) => ({
      cluster: null,
      leader: serverName(leader),
      replicas: [],
      raftGroup: 'C-R1F-x',
      leaderSince: null,
      desired: null,
    });
    const consumers = [aConsumer('there', { group: group('n1') })];
    const cluster = five.withStream('A', ['n1', 'n2', 'n3'], { consumers });
    const fates = (...lost: readonly string[]) => {
      const report = ask(cluster, lost).consumers;
      return report && { stops: names(report.stops), withStream: names(report.withStream), keep: report.keep };
    };
    expect(fates('n1')).toEqual({ stops: ['there'], withStream: [], keep: 0 });
    expect(fates('n2')).toEqual({ stops: [], withStream: [], keep: 1 });
    expect(fates('n2', 'n3')).toEqual({ stops: [], withStream: ['there'], keep: 0 });
  });

  it('consumers are not assessed when none were provided', () => {
    const { servers: all, metas, streams } = rowsOf(modelOf(five.poll(0), 100));
    expect(failureImpactOf({ servers: all, metas, streams }, []).consumers).toBeNull();
  });
});
