import { toStaleTopology } from '#domain/cluster/topology/stale-topology.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { useRow } from '#state/engine/use-topic.ts';

/** The topology, which the engine polls while this is mounted. `null` until the first model. */
export function useTopology(): TopologyModel | null {
  return useRow('topology', {}, toStaleTopology);
}
