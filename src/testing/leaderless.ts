import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { ClusterModel, MetaGroup } from '#domain/cluster/model/cluster-model.ts';

/** The same model with its meta groups leaderless for that much longer, so that no test has to wait ten minutes. */
export function leaderlessLonger(model: ClusterModel | null, by: DurationMs): ClusterModel | null {
  if (model === null) return null;
  const older = (meta: MetaGroup): MetaGroup => {
    const { leadership } = meta;
    if (leadership.kind === 'led' || leadership.kind === 'unknown') return meta;
    return { ...meta, leadership: { ...leadership, since: localMs(leadership.since - by) } };
  };
  return { ...model, metas: new Map([...model.metas].map(([domain, meta]) => [domain, older(meta)])) };
}
