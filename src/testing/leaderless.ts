import { localMs, type DurationMs } from '../domain/base/time';
import type { ClusterModel, MetaGroup } from '../domain/cluster/model/cluster-model';

/** The same picture, but its meta groups have been without a leader for that much longer: no test waits ten minutes. */
export function leaderlessLonger(model: ClusterModel | null, by: DurationMs): ClusterModel | null {
  if (model === null) return null;
  const older = (meta: MetaGroup): MetaGroup => {
    const { leadership } = meta;
    if (leadership.kind === 'led' || leadership.kind === 'unknown') return meta;
    return { ...meta, leadership: { ...leadership, since: localMs(leadership.since - by) } };
  };
  return { ...model, metas: new Map([...model.metas].map(([domain, meta]) => [domain, older(meta)])) };
}
