import type { Collector } from '../../collect/collector';
import type { StreamKey } from '../../domain/base/ids';
import type { ClusterModel } from '../../domain/cluster/model/cluster-model';
import { supportsRaftz } from '../../domain/cluster/raft-log/raftz-support';
import type { WatchedData } from '../serving/watch-board';

/** Has the collector poll what is on screen. Call whenever that or the model changes. */
export function pollWatched(collector: Collector, watched: WatchedData, model: ClusterModel | null): void {
  collector.setConsumerList(watched.consumerList);
  collector.setTopology(watched.topology);
  const rowsOf = (keys: readonly StreamKey[]) => keys.flatMap((key) => model?.streams.get(key) ?? []);
  const { consumers, accounts = [] } = watched;
  const all = consumers || accounts.length > 0 ? [...(model?.streams.values() ?? [])] : [];
  const detailed = [
    ...rowsOf(watched.streams),
    ...all.filter(({ account }) => consumers || accounts.includes(account)),
  ];
  collector.setDetails(new Set(detailed.map(({ account }) => account)));
  // A server that does not support RAFTZ would not respond.
  const rows = model && supportsRaftz(model) ? rowsOf(watched.raftLogs) : [];
  collector.setRaftGroups(
    rows.flatMap(({ account, group }) => (group.name === null ? [] : [{ account, group: group.name }])),
  );
}
