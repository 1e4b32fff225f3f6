import type { LocalMs } from '../../base/time';
import type { Finding, Severity } from './finding';

/** One cause with all its findings, from the first of them until the cluster has recovered. */
export interface Incident {
  /** The id of the finding that opened it. If the same trouble returns later, only `since` differs. */
  readonly id: string;
  /** The worst of its open findings; without any, the worst that it had. */
  readonly severity: Severity;
  /** The cause, then its consequences, worst first. Those that have cleared stay, as `quiet`. */
  readonly findings: readonly [Finding, ...Finding[]];
  readonly since: LocalMs;
  /** `recovering`: no finding is open, but that is not proven yet. A `resolved` incident is listed for some minutes. */
  readonly phase: 'open' | 'recovering' | 'resolved';
  readonly resolvedAt: LocalMs | null;
  /** `null` if there is none, it has run out, or the incident has become worse since. */
  readonly triage: Triage | null;
}

/** What a person has decided about an incident. */
export type Triage = { readonly by: string | null; readonly at: LocalMs; readonly severity: Severity } &
  /** Someone is on it. Lasts until the incident is resolved. */
  (
    | { readonly kind: 'acknowledged' }
    /** Neither counted nor reported until then. `accepted`: it is meant to be so, and `until` is the review date. */
    | { readonly kind: 'muted' | 'accepted'; readonly reason: string; readonly until: LocalMs }
  );

/** The incidents that need attention. */
export interface ProblemCount {
  readonly count: number;
  readonly worst: Severity | null;
}

/** Whether an incident counts as a problem right now. */
export function isProblem({ phase, severity, triage }: Incident): boolean {
  return phase === 'open' && severity !== 'advice' && (triage === null || triage.kind === 'acknowledged');
}
