import { keepMapIdentity } from '../../base/equality';
import type { DurationMs, LocalMs } from '../../base/time';
import { compareSeverity, type Finding } from './finding';
import type { Incident } from './incident';

/** A resolved incident stays for this long, as proof (ms). */
const resolvedFor: DurationMs = 300_000;

/** Groups findings by their cause. Unchanged incidents keep their identity. */
export function advanceIncidents(
  before: ReadonlyMap<string, Incident>,
  findings: readonly Finding[],
  now: LocalMs,
): ReadonlyMap<string, Incident> {
  const next = new Map<string, Incident>();
  const ids = new Set(findings.map(({ id }) => id));
  for (const cause of findings.filter(({ causedBy }) => !causedBy.some((id) => ids.has(id)))) {
    const all = [cause, ...findings.filter(({ causedBy }) => causedBy.includes(cause.id))] as const;
    const [worst = cause] = all.toSorted((a, b) => compareSeverity(a.severity, b.severity));
    const phase = all.some((finding) => finding.phase === 'open') ? 'open' : 'recovering';
    const { id, firstSeen: since } = cause;
    next.set(id, { id, severity: worst.severity, findings: all, since, phase, resolvedAt: null, triage: null });
  }
  for (const [id, incident] of before) {
    const resolvedAt = incident.resolvedAt ?? now;
    if (!next.has(id) && now - resolvedAt < resolvedFor) next.set(id, { ...incident, phase: 'resolved', resolvedAt });
  }
  return keepMapIdentity(before, next);
}
