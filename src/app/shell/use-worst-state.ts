import { worstState, type WorstState } from '../../domain/cluster/diagnosis/worst-state';
import { useCluster } from '../../state/cluster/use-rows';
import { useStaleness } from '../../state/engine/use-engine-state';

/** The cluster's state, as every screen shows it. Stale data is unknown: never healthy, and not counted. */
export function useWorstState(): WorstState {
  const isStale = useStaleness() !== null;
  const row = useCluster();
  return worstState(isStale ? null : row);
}
