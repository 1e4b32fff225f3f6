import type { DomainName, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { PollRound } from '../../replies/observation';
import { domainOf, lastSeenAt, type ClusterFacts, type ServerFacts } from '../facts/facts';
import type { Presence } from '../model/cluster-model';
import { peerReports } from '../model/lame-duck';
import {
  isNotResponding,
  isResponding,
  neverSeenPresence,
  presenceClass,
  presenceOf,
  usableRounds,
} from '../model/presence';
import { peerIdOf } from '../raft/peer-id';
import type { Quorum } from '../raft/quorum';
import type { PeerNames } from './peer-names';

/** A server as the assembly sees it. */
export interface ServerSnapshot {
  readonly name: ServerName;
  readonly domain: DomainName;
  /** `null`: only named by others. */
  readonly facts: ServerFacts | null;
  readonly presence: Presence;
  readonly answering: boolean;
  readonly lastSeen: LocalMs | null;
  /** Same text: same meaning for every row that shows this server. */
  readonly signature: string;
}

/** What all parts of one assembly share. */
export interface AssemblyContext {
  readonly facts: ClusterFacts;
  readonly now: LocalMs;
  readonly live: boolean;
  readonly rounds: readonly PollRound[];
  /** Known servers, by name, in the order of their names. */
  readonly snapshots: ReadonlyMap<ServerName, ServerSnapshot>;
  readonly peerNames: PeerNames;
  /** Domains whose meta group keeps the vote of a server that nobody can name: it does not answer, and may hold anything. */
  readonly domainsWithUnnamedPeers: ReadonlySet<DomainName>;
  /** Silent here, while the meta leader hears them: they run, and may lead and store what nobody else reports. */
  readonly partitioned: ReadonlySet<ServerName>;
}

export function snapshotServers(facts: ClusterFacts, now: LocalMs): AssemblyContext {
  const rounds = usableRounds(facts);
  const presenceInput = { facts, rounds, peerReports: peerReports(facts), now };
  const snapshots = new Map<ServerName, ServerSnapshot>();
  for (const name of [...facts.servers.keys()].sort()) {
    const server = facts.servers.get(name);
    if (server) snapshots.set(name, snapshot(server, presenceOf(server, presenceInput)));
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
    partitioned: new Set(),
  };
}

/** What the meta groups tell of servers. */
export interface Membership {
  /** Members, whoever named them. */
  readonly named: ReadonlyMap<ServerName, DomainName>;
  /** Those that left the cluster for good. */
  readonly removed: ReadonlySet<ServerName>;
  readonly domainsWithUnnamedPeers: ReadonlySet<DomainName>;
}

/** Adds servers that only others name, and drops those that left. */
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

/** Is it known that nobody can use what this server has? */
export function isLost({ partitioned }: AssemblyContext, name: ServerName | null, presence: Presence): boolean {
  return isNotResponding(presence) && (name === null || !partitioned.has(name));
}

/** Is there a member that runs, but whose own word does not come through? It may lead. */
export function hasPartitionedPeer({ partitioned }: AssemblyContext, peers: readonly (ServerName | null)[]): boolean {
  return partitioned.size > 0 && peers.some((name) => name !== null && partitioned.has(name));
}

/** Too few votes are no lost quorum while one of those members may have another. */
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

/** When a server was last heard that does not answer any more. */
export function lastSeenOf({ snapshots }: AssemblyContext, name: ServerName | null): LocalMs | null {
  const snapshot = name === null ? undefined : snapshots.get(name);
  return snapshot && isNotResponding(snapshot.presence) ? snapshot.lastSeen : null;
}

function neverSeenIn(context: AssemblyContext): Presence {
  return context.live ? neverSeenPresence(context.rounds, context.now) : { kind: 'unknown' };
}

function neverSeenSnapshot(name: ServerName, domain: DomainName, context: AssemblyContext): ServerSnapshot {
  const presence = neverSeenIn(context);
  return { name, domain, facts: null, presence, answering: false, lastSeen: null, signature: presence.kind };
}

function snapshot(server: ServerFacts, presence: Presence): ServerSnapshot {
  return {
    name: server.name,
    domain: domainOf(server),
    facts: server,
    presence,
    answering: isResponding(presence),
    lastSeen: lastSeenAt(server),
    signature: presenceClass(presence),
  };
}
