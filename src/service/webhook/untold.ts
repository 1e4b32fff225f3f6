import { compareSeverity, type Finding, type FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { isSameKind, type OpenFindings } from './open-findings.ts';
import type { Told } from './told.ts';

/** A finding with the subjects that no message has told of, at least not as this severe. */
export interface Untold {
  readonly incident: Incident;
  readonly finding: Finding;
  readonly subjects: ReadonlyMap<string, FindingSubject>;
  readonly isAllNew: boolean;
}

/** What one message adds to the incidents that are known. All its findings have one code. */
export type Addition = readonly [Untold, ...Untold[]];

/** `null` if all was told. */
export function untoldOf(
  incident: Incident,
  finding: Finding,
  told: readonly Told[],
  open: OpenFindings,
): Untold | null {
  const all = open.subjectsOf(finding);
  const subjects = new Map(all);
  for (const one of told) {
    if (!isSameKind(one, finding) || compareSeverity(finding.severity, one.severity) < 0) continue;
    for (const key of one.subjects ?? subjects.keys()) subjects.delete(key);
  }
  return subjects.size === 0 ? null : { incident, finding, subjects, isAllNew: subjects.size === all.size };
}
