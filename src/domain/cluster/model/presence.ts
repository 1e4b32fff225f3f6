import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { PollRound } from '#domain/replies/observation.ts';
import { lastSeenAt, type ClusterFacts, type ServerFacts } from '#domain/cluster/facts/facts.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import type { Presence } from './cluster-model.ts';
import { isCountedOffline, type PeerReports } from './lame-duck.ts';

/** After this long without a response or a poll, every server's state is unknown. Polls run every 2 s. */
const evidenceHorizon: DurationMs = 10_000;
/** Polls in a row that a server must miss to be down. Until then it is late. */
export const missesUntilDown = 2;

/**
 * Liveness polls that are evidence about individual servers: not interrupted, with at least one response. Newest first.
 */
export function usableRounds(facts: ClusterFacts): readonly PollRound[] {
  return (facts.rounds.get('liveness') ?? []).filter(
    ({ interrupted, answered }) => !interrupted && answered.length > 0,
  );
}

/** The inputs for determining every server's presence. */
export interface PresenceInput {
  readonly facts: ClusterFacts;
  readonly rounds: readonly PollRound[];
  readonly peerReports: PeerReports;
  readonly now: LocalMs;
}

/**
 * Whether the server responds, judged only by Conclave's own polls: the `offline` flag comes 150 s after a crash. After
 * a reconnect no server counts as responding until it is seen on the new connection, since the previous server may be
 * frozen.
 */
export function presenceOf(server: ServerFacts, { facts, rounds, peerReports, now }: PresenceInput): Presence {
  if (facts.link.state !== 'live') return { kind: 'unknown' };
  // Advisories do not count: any account can set one off, and what a tenant sees must not depend on its neighbours.
  const seenAt = lastSeenAt(server);
  const announced = announcedDeparture(server);
  const from = seenAt ?? announced?.at;
  if (from === undefined) return neverSeenPresence(rounds, now);
  const missed = rounds.filter(({ startedAt, answered }) => startedAt >= from && !answered.includes(server.name));
  if (announced?.how === 'shutdown') return notRespondingPresence(announced.at, announced);
  if (missed.length >= missesUntilDown)
    return isRecent(rounds, now) ? notRespondingPresence(from, announced) : { kind: 'unknown' };
  const isRecentlySeen = seenAt !== null && now - from <= evidenceHorizon && from >= facts.link.downAt;
  if (!isRecentlySeen) return { kind: 'unknown' };
  const isLeaving = announced !== null || isCountedOffline(server, peerReports);
  return {
    kind: 'answering',
    ...(isLeaving && { leaving: { since: announced?.at ?? null } }),
    ...(missed.length > 0 && { late: { since: from } }),
  };
}

/** The presence of a server that is only mentioned by others. */
export function neverSeenPresence(rounds: readonly PollRound[], now: LocalMs): Presence {
  return isRecent(rounds, now) ? { kind: 'neverHeard' } : { kind: 'unknown' };
}

function isRecent(rounds: readonly PollRound[], now: LocalMs): boolean {
  return rounds[0] !== undefined && now - rounds[0].endedAt <= evidenceHorizon;
}

function notRespondingPresence(since: LocalMs, announced: ServerFacts['departure']): Presence {
  return { kind: 'silent', since, announced: announced?.how ?? null };
}

/**
 * An announced shutdown applies until the server responds to a later poll or restarts. Lame duck mode never ends: from
 * 2.14.10 and 2.15.3 on, such a server responds until it exits, two minutes later by default.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/const.go#L196
 */
function announcedDeparture(server: ServerFacts): ServerFacts['departure'] {
  const { departure, answeredAt, info } = server;
  if (!departure || (info && info.id !== departure.stamp.id)) return null;
  return departure.how === 'shutdown' && answeredAt !== null && answeredAt > departure.at ? null : departure;
}

/** Includes a server that is late. */
export function isResponding(presence: Presence): boolean {
  return presence.kind === 'answering';
}

export function isLate(presence: Presence): boolean {
  return presence.kind === 'answering' && presence.late !== undefined;
}

/** In lame duck mode and still responding. */
export function isInLameDuck(presence: Presence): boolean {
  return presence.kind === 'answering' && presence.leaving !== undefined;
}

/** The server has announced that it is stopping, whether or not it still responds. */
export function hasAnnouncedShutdown(presence: Presence): boolean {
  return isInLameDuck(presence) || (presence.kind === 'silent' && presence.announced !== null);
}

/** Responding and not in lame duck mode: usable for new replicas, as a leader, and while another server is stopped. */
export function isInService(presence: Presence): boolean {
  return presence.kind === 'answering' && presence.leaving === undefined;
}

/**
 * Peers in lame duck mode vote until they exit, but the group must manage without them, so they are not counted. An R1
 * asset has no other peers and works until then.
 */
export function withoutLameDucks(quorum: Quorum, peers: readonly { readonly presence: Presence }[]): Quorum {
  const leaving = quorum.of < 2 ? 0 : peers.filter(({ presence }) => isInLameDuck(presence)).length;
  return leaving === 0 || quorum.have === null ? quorum : { ...quorum, have: Math.max(0, quorum.have - leaving) };
}

/** Not responding, or in lame duck mode. */
export function isOutOfService(presence: Presence): boolean {
  return isNotResponding(presence) || isInLameDuck(presence);
}

/** Known not to respond, as opposed to late or unknown. */
export function isNotResponding(presence: Presence): boolean {
  return presence.kind === 'silent' || presence.kind === 'neverHeard';
}

/** A key for comparing presence in rows. */
export function presenceClass(presence: Presence): string {
  if (presence.kind === 'answering' && presence.leaving) return `leaving ${String(presence.leaving.since)}`;
  if (presence.kind !== 'silent') return presence.kind;
  return `silent ${presence.since} ${presence.announced ?? ''}`;
}
