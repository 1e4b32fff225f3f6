import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { worstMark } from '#domain/cluster/model/marks.ts';
import type { Summary } from '#domain/cluster/model/summary.ts';
import { isDegraded, type ProblemCount } from './incident.ts';

export interface WorstState {
  readonly mark: HealthMark;
  /** The number of open problems. `null`: unknown. */
  readonly problems: number | null;
}

/** A cluster's state in one mark. Pass `null` for data that is missing or stale, which is never healthy. */
export function worstState(
  cluster: { readonly summary: Summary; readonly problems: ProblemCount | null } | null,
): WorstState {
  if (cluster === null) return { mark: 'unknown', problems: null };
  const problems = cluster.problems?.count ?? null;
  const { mark, readingConsumers } = cluster.summary;
  // Some problems, such as a full disk, are only known from the findings.
  if (cluster.problems?.worst === 'P1') return { mark: 'crit', problems };
  if (isDegraded(cluster.problems) || cluster.problems?.justFull)
    return { mark: worstMark([mark, 'warn'], 'unknown'), problems };
  const isChecking = readingConsumers !== null || cluster.problems === null;
  return { mark: mark === 'ok' && isChecking ? 'unknown' : mark, problems };
}
