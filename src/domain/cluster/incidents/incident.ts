import type { Period } from '#lib/period.ts';
import type { DomainName, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';

/**
 * One period of trouble: from the moment that a server stopped responding, or a meta group or a stream became
 * unavailable, until all of them had recovered.
 */
export interface IncidentRecord {
  /** Counts up. */
  readonly id: number;
  readonly begin: IncidentTime;
  /** `null`: it was not seen to end. */
  readonly end: IncidentTime | null;
  /** Set while it is unknown whether the incident goes on: when it was last seen to. */
  readonly unseenSince: LocalMs | null;
  /** Conclave was not watching for a part of it, so it may have touched more. */
  readonly hasGap: boolean;
  readonly servers: readonly AffectedServer[];
  readonly metas: readonly AffectedMeta[];
  readonly unavailable: AffectedStreams;
  /** Streams that lacked a replica and stayed available. */
  readonly degraded: AffectedStreams;
  /** In the selection for one stream: what it did to that stream. `unknown`: not all names were kept. */
  readonly effect?: 'unavailable' | 'degraded' | 'unknown';
  /** The query's text matches one of its streams, or not all names were kept. */
  readonly isMatch?: true;
}

export type IncidentTimes = Pick<IncidentRecord, 'begin' | 'end' | 'unseenSince'>;

/** For as long as it may have lasted. */
export function extentInTime({ begin, end, unseenSince }: IncidentTimes): Period {
  return { from: begin.at, to: end?.at ?? unseenSince ?? Infinity };
}

export type IncidentTime =
  | { readonly kind: 'seen'; readonly at: LocalMs }
  /** Conclave was not watching: it happened after `from` and no later than `at`. `null`: it had never watched. */
  | { readonly kind: 'unseen'; readonly from: LocalMs | null; readonly at: LocalMs };

export interface AffectedServer {
  readonly name: ServerName;
  /** It announced its shutdown. */
  readonly announced: boolean;
}

/** What a meta group can go through, mildest first. An `election` ends within the usual time. */
export const metaLosses = ['election', 'leader', 'quorum'] as const;

export interface AffectedMeta {
  readonly domain: DomainName;
  readonly loss: (typeof metaLosses)[number];
}

export interface AffectedStreams {
  readonly count: number;
  /** The first few. */
  readonly named: readonly AffectedStream[];
  /** The rest, while there is room for them. Pages do not get them. */
  readonly others?: readonly StreamKey[];
}

export interface AffectedStream {
  readonly key: StreamKey;
  readonly accountName: string;
}

/** Whether something was unavailable. Otherwise the cluster only had less redundancy. */
export function isOutage({ unavailable, metas }: Pick<IncidentRecord, 'unavailable' | 'metas'>): boolean {
  return unavailable.count > 0 || metas.some(({ loss }) => loss !== 'election');
}

/** The incident once it is no longer updated. */
export function toStaleIncident<Row extends IncidentTimes>(incident: Row, lastSeen: LocalMs): Row {
  return incident.end === null ? { ...incident, unseenSince: incident.unseenSince ?? lastSeen } : incident;
}

export function namedOnly({ count, named }: AffectedStreams): AffectedStreams {
  return { count, named };
}
