import { compareSeverity } from '#domain/cluster/diagnosis/finding.ts';
import { isIntended, isProblem, isSetAside, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';

/** What a wall does about the open incidents. */
export interface Attention {
  /** Worst first. Of equally bad ones, those that nobody has acknowledged, and then the oldest. */
  readonly problems: readonly Incident[];
  /** The incident takes the whole screen. Otherwise the first problem stays above the rotating pages. */
  readonly isAlarm: boolean;
}

/** `verdict` can know of an outage a moment before the rules do. */
export function attentionOf(incidents: readonly Incident[], verdict: HealthMark): Attention {
  const problems = incidents.filter(isProblem).toSorted(compareIncidents);
  const isUrgent = ({ severity, triage }: Incident) => severity === 'P1' || (severity === 'P2' && triage === null);
  const isExpected = incidents.some(
    (incident) => incident.phase === 'open' && isSetAside(incident) && !isIntended(incident),
  );
  return { problems, isAlarm: problems.some(isUrgent) || (verdict === 'crit' && !isExpected) };
}

export function compareIncidents(a: Incident, b: Incident): number {
  return (
    compareSeverity(a.severity, b.severity) ||
    Number(a.triage !== null) - Number(b.triage !== null) ||
    a.since - b.since
  );
}
