import * as v from 'valibot';
import { consumerPlace } from '#domain/base/ids.ts';
import type { FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { reportSchema } from './message.ts';
import { clusterUnreachable } from './reports.ts';
import { toldById, toldSchema } from './told.ts';

const storedSchema = v.object({
  /** The incident's own id. Its `since` is not compared, because the rules forget that when the service restarts. */
  id: v.string(),
  /** The id in its messages. */
  key: v.string(),
  /** When the start was reported. */
  at: v.number(),
  report: reportSchema,
  /** The ids of the finding that is its cause, and of all its findings. */
  cause: v.string(),
  findings: v.array(v.string()),
  /** What its cause is about. */
  servers: v.array(v.string()),
  streams: v.array(v.string()),
  /** The findings that were open when it was reported. */
  told: v.optional(v.array(toldSchema)),
  /** It is about what `told` lists and ends with that, whatever becomes of the rest of the incident. */
  isAddition: v.optional(v.boolean(), false),
  /** Since when it has been out of view, without any way to see its recovery. */
  unseenSince: v.optional(v.nullable(v.number()), null),
});

/** An incident whose start was reported, and whose end is owed. Older versions stored only the ids of its findings. */
export const announcementSchema = v.pipe(
  storedSchema,
  v.transform((one) => ({ ...one, told: one.told ?? [...new Set([one.cause, ...one.findings])].map(toldById) })),
);
export type Announcement = v.InferOutput<typeof announcementSchema>;
type Parts = Pick<Announcement, 'cause' | 'findings' | 'servers' | 'streams'>;

export function partsOf({ findings }: Incident): Parts {
  const [{ id: cause, subjects }] = findings;
  return { cause, findings: findings.map(({ id }) => id), ...placesOf(subjects) };
}

export function placesOf(subjects: readonly FindingSubject[]): Pick<Announcement, 'servers' | 'streams'> {
  return {
    servers: subjects.flatMap((subject) => (subject.kind === 'server' ? [subject.server] : [])),
    streams: subjects.flatMap((subject) => {
      if (subject.kind === 'consumer') return [consumerPlace(subject.consumer).stream];
      return subject.kind === 'stream' ? [subject.stream] : [];
    }),
  };
}

/**
 * A cause that is found late takes over the incident of its consequence. If it began only after the message, such as a
 * server that dies under a stream that was full already, it is news.
 */
export function isSame(one: Announcement, { id, findings: [cause] }: Incident): boolean {
  return cause.id === one.cause || (id === one.id && cause.firstSeen <= one.at);
}

/** After a restart, the consequences of a cause may be found before the cause, or without it. */
export function covers(one: Announcement, incident: Incident, all: readonly Incident[]): boolean {
  if (one.isAddition) return incident.findings[0].id === one.cause;
  if (isSame(one, incident)) return true;
  if (incident.findings[0].firstSeen <= one.at && incident.findings.some(({ id }) => id === one.cause)) return true;
  return one.findings.includes(incident.findings[0].id) && !all.some((other) => isSame(one, other));
}

export function isAboutConnection({ cause }: Announcement): boolean {
  return cause === clusterUnreachable;
}
