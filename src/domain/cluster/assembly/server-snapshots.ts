import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { PollRound } from '#domain/replies/observation.ts';
import { domainOf, lastSeenAt, type ClusterFacts, type ServerFacts } from '#domain/cluster/facts/facts.ts';
import type { PeerSighting } from '#domain/cluster/facts/peer-sightings.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { Presence } from '#domain/cluster/model/cluster-model.ts';
import { peerReports } from '#domain/cluster/model/lame-duck.ts';
import {
  isNotResponding,
  isResponding,
  neverSeenPresence,
  presenceClass,
  presenceOf,
  usableRounds,
} from '#domain/cluster/model/presence.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import type { PeerNames } from './peer-names.ts';

/** The state of one server during an assembly. */
export interface ServerSnapshot {
  readonly name: ServerName;
  readonly domain: DomainName;
  /** `null`: the server is only mentioned by others. */
  readonly facts: ServerFacts | null;
  /** Set if all that is known of it comes from the leaders of an account's streams. */
  readonly sighting?: PeerSighting;
  /** Never late, so that no stream or consumer changes with that. */
  readonly presence: Presence;
  /** For the server's own row and its meta peer. */
  readonly ownPresence: Presence;
  readonly responding: boolean;
  readonly lastSeen: LocalMs | null;
  /** Of a responding server: when the last of the recent polls that it missed for good began. */
  readonly missedAt: LocalMs | null;
  /** Equal signatures mean no change for any row that shows this server. */
  readonly signature: string;
}

/** The state shared by all steps of one assembly. */
export interface AssemblyContext {
  readonly facts: ClusterFacts;
  readonly now: LocalMs;
  readonly live: boolean;
  readonly rounds: readonly PollRound[];
  /** Known servers, sorted by name. */
  readonly snapshots: ReadonlyMap<ServerName, ServerSnapshot>;
  readonly peerNames: PeerNames;
  /** Domains whose meta group has a peer of unknown name. It is not responding and may hold anything. */
  readonly domainsWithUnnamedPeers: ReadonlySet<DomainName>;
  /**
   * Servers that do not respond to Conclave but are seen by another server, with the name of that one. They are running,
   * and may lead or store what no other server reports.
   */
  readonly partitioned: ReadonlyMap<ServerName, ServerName>;
}

export function snapshotServers(facts: ClusterFacts, now: LocalMs): AssemblyContext {
  const rounds = usableRounds(facts);
  const presenceInput = { facts, rounds, peerReports: peerReports(facts), now };
  const snapshots = new Map<ServerName, ServerSnapshot>();
  for (const name of [...facts.servers.keys()].sort()) {
    const server = facts.servers.get(name);
    if (server) snapshots.set(name, snapshot(server, presenceOf(server, presenceInput), rounds));
  }
  const live = facts.link.state === 'live';
  return {
    facts,
    now,
    live,
    rounds,
    snapshots,
    peerNames: new Map(),
    domainsWithUnnamedPeers: new Set(),
    partitioned: new Map(),
  };
}

/** What the meta groups report about servers. */
export interface Membership {
  /** Peers named by any server. */
  readonly named: ReadonlyMap<ServerName, DomainName>;
  /** Servers that were permanently removed from the cluster. */
  readonly removed: ReadonlySet<ServerName>;
  readonly domainsWithUnnamedPeers: ReadonlySet<DomainName>;
}

/** Adds servers that are only mentioned by others, and drops removed ones. */
export function withMetaPeers(
  context: AssemblyContext,
  { named, removed, domainsWithUnnamedPeers }: Membership,
): AssemblyContext {
  const absent = [...named].filter(([name]) => !context.snapshots.has(name));
  const all = [
    ...[...context.snapshots.values()].filter(({ name }) => !removed.has(name)),
    ...absent.map(([name, domain]) => neverSeenSnapshot(name, domain, context)),
  ];
  const sorted = all.sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    ...context,
    snapshots: new Map(sorted.map((entry) => [entry.name, entry])),
    peerNames: new Map(sorted.map(({ name }) => [peerIdOf(name), name])),
    domainsWithUnnamedPeers,
  };
}

/** Whether a report came after the server's last absence, in which it may have restarted or lost its leaderships. */
export function isSinceReturn({ missedAt }: ServerSnapshot, { at }: Stamp): boolean {
  return missedAt === null || at > missedAt;
}

/** Whether this server's data is known to be unavailable to all clients. */
export function isLost({ partitioned }: AssemblyContext, name: ServerName | null, presence: Presence): boolean {
  return isNotResponding(presence) && (name === null || !partitioned.has(name));
}

/** Whether a peer is running but its responses do not reach Conclave. It may be the leader. */
export function hasPartitionedPeer({ partitioned }: AssemblyContext, peers: readonly (ServerName | null)[]): boolean {
  return partitioned.size > 0 && peers.some((name) => name !== null && partitioned.has(name));
}

/** Too few responding peers do not prove that quorum is lost while a partitioned peer may still vote. */
export function allowForPartition(
  quorum: Quorum,
  context: AssemblyContext,
  peers: readonly (ServerName | null)[],
): Quorum {
  const isLacking = quorum.have !== null && quorum.have < quorum.need;
  return isLacking && hasPartitionedPeer(context, peers) ? { ...quorum, have: null } : quorum;
}

export function presenceIn(context: AssemblyContext, name: ServerName | null): Presence {
  const known = name === null ? undefined : context.snapshots.get(name)?.presence;
  return known ?? neverSeenIn(context);
}

export function ownPresenceIn(context: AssemblyContext, name: ServerName | null): Presence {
  const known = name === null ? undefined : context.snapshots.get(name)?.ownPresence;
  return known ?? neverSeenIn(context);
}

/** When a server that no longer responds was last seen. */
export function lastSeenOf({ snapshots }: AssemblyContext, name: ServerName | null): LocalMs | null {
  const snapshot = name === null ? undefined : snapshots.get(name);
  return snapshot && isNotResponding(snapshot.presence) ? snapshot.lastSeen : null;
}

function neverSeenIn(context: AssemblyContext): Presence {
  return context.live ? neverSeenPresence(context.rounds, context.now) : { kind: 'unknown' };
}

function neverSeenSnapshot(name: ServerName, domain: DomainName, context: AssemblyContext): ServerSnapshot {
  const presence = neverSeenIn(context);
  return {
    name,
    domain,
    facts: null,
    presence,
    ownPresence: presence,
    responding: false,
    lastSeen: null,
    missedAt: null,
    signature: presence.kind,
  };
}

function withoutLateness(presence: Presence): Presence {
  if (presence.kind !== 'answering' || !presence.late) return presence;
  return presence.leaving ? { kind: 'answering', leaving: presence.leaving } : { kind: 'answering' };
}

/** The newest round that a server has missed, unless it is only late for it. */
function lastMissed({ name }: ServerFacts, rounds: readonly PollRound[]): PollRound | undefined {
  const isMissed = ({ answered }: PollRound) => !answered.includes(name);
  const [, ...earlier] = rounds;
  return (earlier[0] && isMissed(earlier[0]) ? rounds : earlier).find(isMissed);
}

function snapshot(server: ServerFacts, ownPresence: Presence, rounds: readonly PollRound[]): ServerSnapshot {
  const presence = withoutLateness(ownPresence);
  const responding = isResponding(presence);
  const missedAt = responding ? (lastMissed(server, rounds)?.startedAt ?? null) : null;
  return {
    name: server.name,
    domain: domainOf(server),
    facts: server,
    presence,
    ownPresence,
    responding,
    lastSeen: lastSeenAt(server),
    missedAt,
    signature: `${presenceClass(presence)} ${missedAt ?? ''}`,
  };
}
