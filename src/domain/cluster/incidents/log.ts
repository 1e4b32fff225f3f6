import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { beginOf, type UnwatchedPeriod } from './begin.ts';
import { addImpact, hasRecovered, hasTrouble, impactOf, noImpact, type IncidentImpact } from './impact.ts';
import {
  namedOnly,
  type AffectedStream,
  type AffectedStreams,
  type IncidentRecord,
  type IncidentTime,
} from './incident.ts';

/** The incidents seen so far, and what is needed to recognise the next. */
export interface IncidentLog {
  /** Oldest first. */
  readonly ended: readonly IncidentRecord[];
  readonly open: OpenIncident | null;
  /** When a model was last evidence of the cluster's state. */
  readonly watchedAt: LocalMs | null;
  /** Since when the connection has been live without a pause. `null` while it is not. */
  readonly liveSince: LocalMs | null;
  readonly lastModelAt: LocalMs | null;
  /** The latest gap that was long enough to matter. */
  readonly gap: UnwatchedPeriod | null;
}

export interface OpenIncident extends Pick<IncidentRecord, 'begin' | 'unseenSince' | 'hasGap'> {
  readonly impact: IncidentImpact;
  /** When it was noticed, as long as it may be no more than one slow response. Then `null`. */
  readonly suspectedAt: LocalMs | null;
}

export const emptyIncidentLog: IncidentLog = {
  ended: [],
  open: null,
  watchedAt: null,
  liveSince: null,
  lastModelAt: null,
  gap: null,
};

export const maxIncidents = 1000;
/** Of all incidents together. */
const maxOtherStreams = 500_000;
/** Per incident. */
export const maxNamedStreams = 12;

/** On a new connection the servers' replies arrive one by one. Until then (ms), what is missing means nothing. */
const firstPoll: DurationMs = 3000;
/** Changing to another server takes less than this (ms), which is as precise as polling is anyway. */
const shortGap: DurationMs = 5000;
/** Models arrive at least once a second. A pause this long (ms) means that the program was suspended. */
const suspension: DurationMs = 15_000;
/** Trouble that is over sooner (ms), and in which no server was confirmed to be down, is not an incident. */
const transient: DurationMs = 5000;

/** Takes in the next model. `ended` and `open` keep their identity while they do not change. */
export function advanceIncidents(before: IncidentLog, model: ClusterModel): IncidentLog {
  const { now } = model;
  const isLive = model.link === 'live' && model.summary.unknownServers.length < model.servers.size;
  const step = now - (before.lastModelAt ?? now);
  const isUnbroken = step >= 0 && step <= suspension;
  const liveSince = isLive ? ((isUnbroken ? before.liveSince : null) ?? now) : null;
  const { watchedAt } = before;
  const isBack = liveSince !== null && (watchedAt === null || watchedAt < liveSince || watchedAt > now);
  const isLongGap = watchedAt === null || Math.abs((liveSince ?? now) - watchedAt) > shortGap;
  const log = {
    ...before,
    liveSince,
    lastModelAt: now,
    open: (isBack || !isLive) && isLongGap ? outOfSight(before.open, watchedAt) : before.open,
  };
  if (liveSince === null || now - liveSince < firstPoll) return log;
  const gap = (isBack && isLongGap ? null : log.gap) ?? { from: watchedAt, to: liveSince };
  return judge({ ...log, watchedAt: now, gap }, model, gap);
}

/** The open incident once Conclave has stopped watching it. */
export function outOfSight(open: OpenIncident | null, watchedAt: LocalMs | null): OpenIncident | null {
  if (open === null || open.suspectedAt !== null) return null;
  return open.unseenSince === null ? { ...open, unseenSince: watchedAt } : open;
}

function judge(log: IncidentLog, model: ClusterModel, gap: UnwatchedPeriod): IncidentLog {
  const { open } = log;
  const { now } = model;
  if (hasTrouble(model)) return { ...log, open: continued(open ?? opened(log, model, gap), model) };
  if (open === null || open.suspectedAt !== null) return { ...log, open: null };
  if (!hasRecovered(open.impact, model)) return log;
  const from = open.unseenSince;
  return withEnded(log, open, from === null ? { kind: 'seen', at: now } : { kind: 'unseen', from, at: now });
}

function opened({ ended }: IncidentLog, model: ClusterModel, gap: UnwatchedPeriod): OpenIncident {
  const begin = beginOf(model, gap);
  const lastEnd = ended.at(-1)?.end?.at;
  // All was well when the one before it ended.
  const overlaps = lastEnd !== undefined && lastEnd <= model.now && (lastEnd > begin.at || lastEnd > gap.to);
  return {
    begin: overlaps ? { kind: 'seen', at: lastEnd > begin.at ? lastEnd : begin.at } : begin,
    unseenSince: null,
    hasGap: false,
    impact: noImpact,
    suspectedAt: model.now,
  };
}

function continued(open: OpenIncident, model: ClusterModel): OpenIncident {
  const impact = addImpact(open.impact, impactOf(model));
  const isCertain =
    open.suspectedAt === null ||
    model.now - open.suspectedAt >= transient ||
    [...model.servers.values()].some(({ presence }) => presence.kind === 'silent');
  const suspectedAt = isCertain ? null : open.suspectedAt;
  if (impact === open.impact && suspectedAt === open.suspectedAt && open.unseenSince === null) return open;
  return { ...open, impact, suspectedAt, unseenSince: null, hasGap: open.hasGap || open.unseenSince !== null };
}

/** Closes an incident. */
export function withEnded(log: IncidentLog, open: OpenIncident, end: IncidentTime): IncidentLog {
  const incident = { ...incidentOf(open, log.ended), end, unseenSince: null };
  return { ...log, ended: withinRoom([...log.ended, incident].slice(-maxIncidents)), open: null };
}

/** The oldest incidents forget their degraded streams first, then their unavailable ones. */
function withinRoom(ended: readonly IncidentRecord[]): readonly IncidentRecord[] {
  let room = maxOtherStreams;
  const fitted = (streams: AffectedStreams) => {
    room -= streams.others?.length ?? 0;
    return room >= 0 ? streams : namedOnly(streams);
  };
  const fitting = ended
    .toReversed()
    .map((one) => ({ ...one, unavailable: fitted(one.unavailable) }))
    .map((one) => ({ ...one, degraded: fitted(one.degraded) }));
  return room >= 0 ? ended : fitting.reverse();
}

/** All incidents, oldest first. */
export function incidentsOf({ ended, open }: Pick<IncidentLog, 'ended' | 'open'>): readonly IncidentRecord[] {
  return open?.suspectedAt === null ? [...ended, incidentOf(open, ended)].slice(-maxIncidents) : ended;
}

function incidentOf(
  { begin, unseenSince, hasGap, impact }: OpenIncident,
  earlier: readonly IncidentRecord[],
): IncidentRecord {
  const streams = [...impact.streams.values()];
  const unavailable = affectedStreamsOf(
    streams.filter(({ wasUnavailable }) => wasUnavailable),
    maxNamedStreams,
  );
  const degraded = affectedStreamsOf(
    streams.filter(({ wasUnavailable }) => !wasUnavailable),
    maxNamedStreams - unavailable.named.length,
  );
  const { servers, metas } = impact;
  const id = (earlier.at(-1)?.id ?? 0) + 1;
  return { id, begin, end: null, unseenSince, hasGap, servers, metas, unavailable, degraded };
}

export function affectedStreamsOf(streams: readonly AffectedStream[], limit: number): AffectedStreams {
  return {
    count: streams.length,
    named: streams.slice(0, limit).map(({ key, accountName }) => ({ key, accountName })),
    ...(streams.length > limit && { others: streams.slice(limit).map(({ key }) => key) }),
  };
}
