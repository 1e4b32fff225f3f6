import * as v from 'valibot';
import { keepMapIdentity } from '#domain/base/equality.ts';
import { serverName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { compareSeverity, severities } from './finding.ts';
import { maxReasonLength, type Incident, type IncidentExtent, type Triage } from './incident.ts';
import type { Incidents } from './incident-board.ts';
import { intendableCodes } from './intent.ts';
import { isForeseen } from './planned-stop.ts';

/**
 * Decisions by the id of an incident's cause, and intents by their own. A mute outlasts its incident, so that one that
 * comes and goes stays muted.
 */
export type TriageList = ReadonlyMap<string, Triage>;

/** After a start, the slower rules need this long to find their incidents again (ms). */
const rediscovery: DurationMs = 15 * 60_000;

/** Drops the decisions that have run out. Returns `list` itself if there are none. */
export function pruneTriage(list: TriageList, incidents: Incidents, now: LocalMs, startedAt: LocalMs): TriageList {
  if (list.size === 0) return list;
  const byCause = new Map([...incidents.values()].map((incident) => [incident.findings[0].id, incident]));
  const kept = [...list].filter(([id, triage]) => {
    if (triage.kind === 'intended') return true;
    if (triage.kind !== 'acknowledged') return now < triage.until;
    const incident = byCause.get(id);
    if (incident === undefined) return now - startedAt < rediscovery;
    return incident.phase !== 'resolved' && covers(triage, incident);
  });
  return kept.length === list.size ? list : new Map(kept);
}

export function extentOf({ severity, findings }: Incident): IncidentExtent {
  const critical = findings.filter((one) => one.severity === 'P1' && one.phase === 'open').map(({ code }) => code);
  return { severity, count: findings[0].count, critical };
}

/** A decision does not cover an incident that has become worse. Advice may apply to ever more assets. */
function covers(then: IncidentExtent, incident: Incident): boolean {
  const { severity, count, critical } = extentOf(incident);
  return (
    compareSeverity(severity, then.severity) >= 0 &&
    (count <= then.count || severity === 'advice') &&
    critical.every((code) => then.critical.includes(code))
  );
}

export function withTriage(incidents: Incidents, list: TriageList): Incidents {
  const decided = [...incidents].map(([id, incident]) => {
    const [cause] = incident.findings;
    const saved = list.get(cause.intent ?? cause.id);
    const isCovered =
      saved?.kind === 'intended' ||
      (saved && (saved.planned ? isForeseen(saved.planned, incident, incidents.values()) : covers(saved, incident)));
    const triage = isCovered ? saved : null;
    return [id, triage === incident.triage ? incident : { ...incident, triage }] as const;
  });
  return keepMapIdentity(incidents, new Map(decided));
}

const time = v.pipe(v.number(), v.finite(), v.transform(localMs));
const common = {
  by: v.nullable(v.string()),
  at: time,
  severity: v.picklist(severities),
  count: v.number(),
  critical: v.array(v.string()),
};
const entry = v.tuple([
  v.string(),
  v.variant('kind', [
    v.object({ kind: v.literal('acknowledged'), ...common }),
    v.object({
      kind: v.literal('intended'),
      id: v.string(),
      code: v.picklist(intendableCodes),
      name: v.string(),
      by: common.by,
      at: time,
      severity: common.severity,
    }),
    v.object({
      kind: v.picklist(['muted', 'accepted']),
      reason: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(maxReasonLength)),
      until: time,
      planned: v.exactOptional(
        v.object({
          server: v.pipe(v.string(), v.transform(serverName)),
          process: v.string(),
          assets: v.array(v.string()),
        }),
      ),
      ...common,
    }),
  ]),
]);

/** Reads `[...list]`. Invalid entries are left out. */
export function readTriage(stored: unknown): TriageList {
  const entries: readonly unknown[] = Array.isArray(stored) ? stored : [];
  return new Map(entries.map((one) => v.safeParse(entry, one)).flatMap((read) => (read.success ? [read.output] : [])));
}
