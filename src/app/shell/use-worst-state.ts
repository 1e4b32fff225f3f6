import { worstState, type WorstState } from '../../domain/cluster/diagnosis/worst-state';
import { useStaleness } from '../../state/use-engine-state';
import { useCluster } from '../../state/use-rows';

/** The cluster's state, as every screen shows it. Stale data is unknown: never healthy, and not counted. */
export function useWorstState(): WorstState {
  const isStale = useStaleness() !== null;
  const row = useCluster();
  return worstState(isStale ? null : row);
}
