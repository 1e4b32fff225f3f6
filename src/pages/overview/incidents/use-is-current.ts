import { isKnownWhenDisconnected, type Incident } from '../../../domain/cluster/diagnosis/incident';
import { useStaleness } from '../../../state/use-engine-state';
import { useCluster } from '../../../state/use-rows';

/** Returns a test of whether what an incident says is known to be true now. */
export function useIsCurrent(): (incident: Incident) => boolean {
  const link = useCluster()?.link;
  const isEngineLost = useStaleness() === 'engine';
  return (incident) => link === 'live' || (!isEngineLost && isKnownWhenDisconnected(incident));
}
