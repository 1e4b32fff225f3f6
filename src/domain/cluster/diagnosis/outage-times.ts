import { keepMapIdentity } from '#domain/base/equality.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import type { FindingCode } from './codes.ts';
import type { Incident } from './incident.ts';
import type { Incidents } from './incident-board.ts';

/** The incident records tell of these. */
export const ofOutages: readonly FindingCode[] = [
  'serverSilent',
  'serverAbsent',
  'serverStopped',
  'serverUnheard',
  'serverLeaving',
  'metaNoQuorum',
  'metaLeaderless',
  'metaOneShort',
  'streamUnreachable',
  'streamNoQuorum',
  'streamLeaderless',
  'streamReduced',
];

/**
 * An incident is resolved some time after its outage has ended, once the recovery is proven. The times that people read are
 * those of the outage's record, so that the overview and the history agree.
 */
export function withOutageTimes(
  incidents: Incidents,
  before: Incidents,
  records: readonly IncidentRecord[],
): Incidents {
  const timed = [...incidents].map(([id, incident]) => {
    const outage = ofOutages.includes(incident.findings[0].code) ? outageOf(incident, records) : undefined;
    return [id, outage ? { ...incident, outage } : incident] as const;
  });
  return keepMapIdentity(before, new Map(timed));
}

function outageOf({ since, resolvedAt, findings }: Incident, records: readonly IncidentRecord[]): Incident['outage'] {
  const [subject] = findings[0].subjects;
  const isOwn = (name: string) => subject.kind !== 'server' || subject.server === name;
  const own = records.filter(
    ({ begin, end, servers }) =>
      begin.at <= (resolvedAt ?? Infinity) &&
      since < (end?.at ?? Infinity) &&
      (subject.kind !== 'server' || servers.some(({ name }) => isOwn(name))),
  );
  const [first, last] = [own[0], own.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  // One record covers outages that overlap. It begins with the first of them, and ends with the last.
  const isFirst = first.begin.kind === 'seen' && first.servers.slice(0, 1).every(({ name }) => isOwn(name));
  const end = resolvedAt && localMs(Math.min(resolvedAt, last.end?.at ?? Infinity));
  return { begin: isFirst && (subject.kind === 'server' || first.servers.length === 0) ? first.begin.at : since, end };
}

/** From when until when an incident has lasted. The end is `null` until it is resolved. */
export function timesOf({ outage, since, resolvedAt }: Incident): {
  readonly begin: LocalMs;
  readonly end: LocalMs | null;
} {
  return outage ?? { begin: since, end: resolvedAt };
}
