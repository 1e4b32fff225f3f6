import * as v from 'valibot';
import { keepMapIdentity } from '../../base/equality';
import { localMs, type DurationMs, type LocalMs } from '../../base/time';
import { compareSeverity, severities } from './finding';
import { maxReasonLength, type Triage } from './incident';
import type { Incidents } from './incident-board';

/** Decisions by incident id. A mute outlasts its incident, so that one that comes and goes stays muted. */
export type TriageList = ReadonlyMap<string, Triage>;

/** After a start, the slower rules need this long to find their incidents again (ms). */
const rediscovery: DurationMs = 15 * 60_000;

/** Drops the decisions that have run out. Returns `list` itself if there are none. */
export function pruneTriage(list: TriageList, incidents: Incidents, now: LocalMs, startedAt: LocalMs): TriageList {
  const kept = [...list].filter(([id, triage]) => {
    if (triage.kind !== 'acknowledged') return now < triage.until;
    const incident = incidents.get(id);
    if (incident === undefined) return now - startedAt < rediscovery;
    return incident.phase !== 'resolved' && compareSeverity(incident.severity, triage.severity) >= 0;
  });
  return kept.length === list.size ? list : new Map(kept);
}

/** A decision does not cover an incident that has become worse. */
export function withTriage(incidents: Incidents, list: TriageList): Incidents {
  const decided = [...incidents].map(([id, incident]) => {
    const saved = list.get(id);
    const triage = saved && compareSeverity(incident.severity, saved.severity) >= 0 ? saved : null;
    return [id, triage === incident.triage ? incident : { ...incident, triage }] as const;
  });
  return keepMapIdentity(incidents, new Map(decided));
}

const time = v.pipe(v.number(), v.finite(), v.transform(localMs));
const common = { by: v.nullable(v.string()), at: time, severity: v.picklist(severities) };
const entry = v.tuple([
  v.string(),
  v.variant('kind', [
    v.object({ kind: v.literal('acknowledged'), ...common }),
    v.object({
      kind: v.picklist(['muted', 'accepted']),
      reason: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(maxReasonLength)),
      until: time,
      ...common,
    }),
  ]),
]);

/** Reads `[...list]`. Invalid entries are left out. */
export function readTriage(stored: unknown): TriageList {
  const entries: readonly unknown[] = Array.isArray(stored) ? stored : [];
  return new Map(entries.map((one) => v.safeParse(entry, one)).flatMap((read) => (read.success ? [read.output] : [])));
}
