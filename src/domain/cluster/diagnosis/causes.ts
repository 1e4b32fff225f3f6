import type { DurationMs } from '#domain/base/time.ts';
import type { Finding } from './finding.ts';

/** Rules take different times, so a cause may be noticed this much later than its consequence (ms). */
const lateCause: DurationMs = 120_000;

export interface CauseGroup {
  readonly cause: Finding;
  readonly consequences: Finding[];
}

/**
 * Groups findings by their first cause. A finding with two causes is in both groups. `cleared`: the findings of incidents
 * that are not over, which still hold their consequences.
 */
export function groupByCause(findings: readonly Finding[], cleared: readonly Finding[]): readonly CauseGroup[] {
  const byId = new Map([...cleared, ...findings].map((finding) => [finding.id, finding]));
  const rootsOf = (finding: Finding, path: readonly Finding[]): readonly Finding[] => {
    const seen = [...path, finding];
    const causes = finding.causedBy.flatMap((id) => byId.get(id) ?? []).filter((cause) => explains(cause, finding));
    // Findings that name each other agree on one of them.
    const loop = causes.find((cause) => seen.includes(cause));
    if (loop) return [seen.slice(seen.indexOf(loop)).reduce((first, one) => (one.id < first.id ? one : first))];
    return causes.length === 0 ? [finding] : causes.flatMap((cause) => rootsOf(cause, seen));
  };
  const groups = new Map<string, CauseGroup>();
  for (const finding of findings)
    for (const cause of new Set(rootsOf(finding, []))) {
      const group = groups.get(cause.id) ?? { cause, consequences: [] };
      groups.set(cause.id, group);
      if (cause !== finding) group.consequences.push(finding);
    }
  return [...groups.values()];
}

/** What was wrong long before is not a consequence, unless both are about the same thing. */
function explains(cause: Finding, finding: Finding): boolean {
  if (cause.severity === 'advice' || finding.severity === 'advice') return false;
  if (cause.intent !== undefined || finding.intent !== undefined) return false;
  const isSameAsset = cause.subjects[0].kind !== 'server' && cause.subjects[0].name === finding.subjects[0].name;
  return finding.firstSeen >= cause.firstSeen - lateCause || (isSameAsset && cause.phase === 'open');
}
