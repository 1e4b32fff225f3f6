import type { DurationMs, LocalMs } from '../../base/time';
import type { PollRound } from '../../replies/observation';
import { lastSeenAt, type ClusterFacts, type ServerFacts } from '../facts/facts';
import type { Quorum } from '../raft/quorum';
import type { Presence } from './cluster-model';
import { isCountedOffline, type PeerReports } from './lame-duck';

/** Without any sign of life or round for that long, nothing is known of anybody: rounds come every 2 s. */
const evidenceHorizon: DurationMs = 10_000;
/** Rounds that a server misses before it counts as silent where something is done about it: one may have been slow. */
const missedPollsThreshold = 2;

/** Liveness rounds that say something of single servers: not interrupted, and somebody answered. Newest first. */
export function usableRounds(facts: ClusterFacts): readonly PollRound[] {
  return (facts.rounds.get('liveness') ?? []).filter(
    ({ interrupted, answered }) => !interrupted && answered.length > 0,
  );
}

/** What the presence of every server is read from. */
export interface PresenceInput {
  readonly facts: ClusterFacts;
  readonly rounds: readonly PollRound[];
  readonly peerReports: PeerReports;
  readonly now: LocalMs;
}

/**
 * Does the server answer? Decided by our own rounds only: `offline` comes 150 s late after a crash. After a new
 * connection nobody answers until heard on it: the server that the old one went to may be the frozen one.
 */
export function presenceOf(server: ServerFacts, { facts, rounds, peerReports, now }: PresenceInput): Presence {
  if (facts.link.state !== 'live') return { kind: 'unknown' };
  const seenAt = lastSeenAt(server);
  const announced = announcedDeparture(server);
  const from = seenAt ?? announced?.at;
  if (from === undefined) return neverSeenPresence(rounds, now);
  const missed = rounds.filter(({ startedAt, answered }) => startedAt >= from && !answered.includes(server.name));
  if (announced !== null && (seenAt === null || announced.how === 'shutdown'))
    return notRespondingPresence(announced.at, missed.length, announced);
  if (missed.length > 0)
    return isRecent(rounds, now) ? notRespondingPresence(from, missed.length, announced) : { kind: 'unknown' };
  const isRecentlySeen = now - from <= evidenceHorizon && from >= facts.link.downAt;
  if (!isRecentlySeen) return { kind: 'unknown' };
  if (announced === null && !isCountedOffline(server, peerReports)) return { kind: 'answering' };
  return { kind: 'answering', leaving: { since: announced?.at ?? null } };
}

/** Presence of a server that is only named by others. */
export function neverSeenPresence(rounds: readonly PollRound[], now: LocalMs): Presence {
  return isRecent(rounds, now) ? { kind: 'neverHeard' } : { kind: 'unknown' };
}

function isRecent(rounds: readonly PollRound[], now: LocalMs): boolean {
  return rounds[0] !== undefined && now - rounds[0].endedAt <= evidenceHorizon;
}

function notRespondingPresence(since: LocalMs, missed: number, announced: ServerFacts['departure']): Presence {
  return { kind: 'silent', since, missed, announced: announced?.how ?? null };
}

/**
 * An orderly stop holds until the server answers a later round, or comes back as a new run. Lame duck mode is never left: from
 * 2.14.10 and 2.15.3 on such a server answers until it exits, two minutes later by default.
 */
function announcedDeparture(server: ServerFacts): ServerFacts['departure'] {
  const { departure, answeredAt, info } = server;
  if (!departure || (info && info.id !== departure.stamp.id)) return null;
  return departure.how === 'shutdown' && answeredAt !== null && answeredAt > departure.at ? null : departure;
}

export function isResponding(presence: Presence): boolean {
  return presence.kind === 'answering';
}

/** In lame duck mode, and still answering. */
export function isInLameDuck(presence: Presence): boolean {
  return presence.kind === 'answering' && presence.leaving !== undefined;
}

/** It has said that it goes, whether it still answers or not. */
export function hasAnnouncedShutdown(presence: Presence): boolean {
  return isInLameDuck(presence) || (presence.kind === 'silent' && presence.announced !== null);
}

/** It answers, and may be counted on: for new copies, as a leader, and when another one is to be stopped. */
export function isInService(presence: Presence): boolean {
  return presence.kind === 'answering' && presence.leaving === undefined;
}

/**
 * Members in lame duck mode vote until they exit: a group may work by their votes, and has to do without them. An only copy
 * has no others, and works until then.
 */
export function withoutLameDucks(quorum: Quorum, peers: readonly { readonly presence: Presence }[]): Quorum {
  const leaving = quorum.of < 2 ? 0 : peers.filter(({ presence }) => isInLameDuck(presence)).length;
  return leaving === 0 || quorum.have === null ? quorum : { ...quorum, have: Math.max(0, quorum.have - leaving) };
}

/** Not there for what comes next: gone, or in lame duck mode. */
export function isOutOfService(presence: Presence): boolean {
  return isNotResponding(presence) || isInLameDuck(presence);
}

/** Nobody home: known not to answer, as against not knowing. */
export function isNotResponding(presence: Presence): boolean {
  return presence.kind === 'silent' || presence.kind === 'neverHeard';
}

/** Not only slow: it has said that it stops, missed enough rounds, or was never heard. In lame duck mode it may yet answer. */
export function isConfirmedDown(presence: Presence): boolean {
  if (presence.kind === 'neverHeard') return true;
  return presence.kind === 'silent' && (presence.announced === 'shutdown' || presence.missed >= missedPollsThreshold);
}

/** Equal for rows: the count of missed rounds beyond two changes nothing there. */
export function presenceClass(presence: Presence): string {
  if (presence.kind === 'answering' && presence.leaving) return `leaving ${String(presence.leaving.since)}`;
  if (presence.kind !== 'silent') return presence.kind;
  return `silent ${presence.since} ${Math.min(presence.missed, 2)} ${presence.announced ?? ''}`;
}
