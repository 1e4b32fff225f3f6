import { isKnownWhenDisconnected, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';

/** Returns a test of whether what an incident says is known to be true now. */
export function useIsCurrent(): (incident: Incident) => boolean {
  const link = useCluster()?.link;
  const isEngineLost = useStaleness() === 'engine';
  return (incident) => link === 'live' || (!isEngineLost && isKnownWhenDisconnected(incident));
}
