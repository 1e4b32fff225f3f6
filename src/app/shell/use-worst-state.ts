import { worstState, type WorstState } from '#domain/cluster/diagnosis/worst-state.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';

/** The cluster's state, as every screen shows it. Stale data is unknown: never healthy, and not counted. */
export function useWorstState(): WorstState {
  const isStale = useStaleness() !== null;
  const row = useCluster();
  return worstState(isStale ? null : row);
}
