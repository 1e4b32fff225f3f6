import { toStaleTopology } from '../../domain/cluster/topology/stale-topology';
import type { TopologyModel } from '../../domain/cluster/topology/topology-model';
import { useRow } from '../engine/use-topic';

/** The topology, which the engine polls while this is mounted. `null` until the first model. */
export function useTopology(): TopologyModel | null {
  return useRow('topology', {}, toStaleTopology);
}
