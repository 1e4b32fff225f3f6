import { isDegraded } from '../../domain/cluster/diagnosis/incident';
import type { HealthMark } from '../../domain/cluster/model/cluster-model';
import { worstMark } from '../../domain/cluster/model/marks';
import { useStaleness } from '../../state/use-engine-state';
import { useCluster } from '../../state/use-rows';

export interface WorstState {
  readonly mark: HealthMark;
  /** The number of open problems. `null`: unknown. */
  readonly problems: number | null;
}

/** The cluster's state, as every screen shows it. Stale data is unknown: never healthy, and not counted. */
export function useWorstState(): WorstState {
  const isStale = useStaleness() !== null;
  const row = useCluster();
  if (isStale || row === null) return { mark: 'unknown', problems: null };
  const problems = row.problems?.count ?? 0;
  const { mark, readingConsumers } = row.summary;
  // Some problems, such as a full disk, are only known from the findings.
  if (row.problems?.worst === 'P1') return { mark: 'crit', problems };
  if (isDegraded(row.problems)) return { mark: worstMark([mark, 'warn'], 'unknown'), problems };
  const isChecking = readingConsumers !== null || row.problems === null;
  return { mark: mark === 'ok' && isChecking ? 'unknown' : mark, problems };
}
