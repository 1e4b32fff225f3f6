import type { JszTotals, ReportedStream } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { aCluster, at, type TestCluster } from './builders.ts';
import type { ClusterState, PolledMoment } from './rule-table.ts';

export const threeServers = aCluster().withServers('n1', 'n2', 'n3');
export const withOrders = threeServers.withStream('ORDERS', ['n1', 'n2', 'n3'], { config: true });

/** `ms`: the time of the poll. `elapsed`: since the state began. */
type Change = (server: string, stream: ReportedStream, ms: number, elapsed: number) => Partial<ReportedStream> | null;

/** The cluster, with changes to what single servers report about their replicas. `null` omits the replica. */
export function reporting(cluster: TestCluster, change: Change): (ms: number, elapsed: number) => PolledMoment {
  return (ms, elapsed) => ({
    observations: cluster.poll(ms).map((observation) => {
      if (observation.kind !== 'placement') return observation;
      const accounts = observation.reply.accounts.map((account) => ({
        ...account,
        streams: account.streams.flatMap((stream) => {
          const changed = change(observation.reply.server.name, stream, ms, elapsed);
          return changed === null ? [] : [{ ...stream, ...changed }];
        }),
      }));
      return { ...observation, reply: { ...observation.reply, accounts } };
    }),
  });
}

/** The cluster, with changes to single servers' totals. */
export function withTotals(cluster: TestCluster, change: (server: string) => Partial<JszTotals>): ClusterState {
  const changed = (observation: Observation): Observation => {
    if (observation.kind !== 'placement') return observation;
    const totals = { ...observation.reply.totals, ...change(observation.reply.server.name) };
    return { ...observation, reply: { ...observation.reply, totals } };
  };
  return (ms) => ({ observations: cluster.poll(ms).map(changed) });
}

export const disconnected: ClusterState = (ms) => ({
  observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }],
});
