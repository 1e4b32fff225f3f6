import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { compareSeverity, type Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';

/** Incidents that have consequences in common, and all their consequences, each once. */
export interface IncidentTree {
  readonly causes: readonly Incident[];
  readonly consequences: readonly Consequence[];
}

export interface Consequence {
  readonly finding: Finding;
  readonly incident: Incident;
  /** It sums up several findings, and so has no guide of its own. */
  readonly isSum: boolean;
}

/** These have one finding for each set of servers at fault, and no stream or consumer is in two of them. */
const summed: readonly FindingCode[] = [
  'streamUnreachable',
  'streamNoQuorum',
  'streamLeaderless',
  'streamReduced',
  'consumerUnavailable',
];

/** Keeps the order of the incidents: a tree stands where its first cause stood. */
export function incidentTrees(incidents: readonly Incident[]): readonly IncidentTree[] {
  let groups: (readonly Incident[])[] = [];
  for (const incident of incidents) {
    const own = new Set(openConsequences(incident).map(({ id }) => id));
    const related = groups.filter((group) => group.flatMap(openConsequences).some(({ id }) => own.has(id)));
    const joined = [...related.flat(), incident];
    groups =
      related.length === 0
        ? [...groups, joined]
        : groups.flatMap((group) => (group === related[0] ? [joined] : related.includes(group) ? [] : [group]));
  }
  return groups.map((causes) => ({ causes, consequences: consequencesOf(causes) }));
}

function openConsequences(incident: Incident): readonly Finding[] {
  const lead = leadFinding(incident);
  return incident.findings.filter((one) => one !== lead && one.phase === 'open');
}

function consequencesOf(causes: readonly Incident[]): readonly Consequence[] {
  const seen = new Set(causes.map((incident) => leadFinding(incident).id));
  const lines = new Map<string, Consequence>();
  for (const incident of causes)
    for (const finding of openConsequences(incident)) {
      if (seen.has(finding.id)) continue;
      seen.add(finding.id);
      const key = summed.includes(finding.code) ? finding.code : finding.id;
      const line = lines.get(key);
      lines.set(
        key,
        line ? { ...line, finding: sum(line.finding, finding), isSum: true } : { finding, incident, isSum: false },
      );
    }
  return [...lines.values()].toSorted((a, b) => compareSeverity(a.finding.severity, b.finding.severity));
}

function sum(a: Finding, b: Finding): Finding {
  const earlier = a.firstSeen <= b.firstSeen ? a : b;
  const worse = compareSeverity(a.severity, b.severity) <= 0 ? a : b;
  const subjects = [...a.subjects, ...b.subjects] as const;
  return { ...a, subjects, count: a.count + b.count, firstSeen: earlier.firstSeen, severity: worse.severity };
}
