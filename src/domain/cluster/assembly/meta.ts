import { keepIdentity } from '#domain/base/equality.ts';
import type { DomainName, PeerId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { MetaFacts, PeerFacts } from '#domain/replies/raft.ts';
import type { HealthMark, MetaGroup, MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { contactOf, logFollowerMark } from '#domain/cluster/model/marks.ts';
import { isInLameDuck, withoutLameDucks } from '#domain/cluster/model/presence.ts';
import { leadershipOf, strongestClaim, type LeaderClaim } from '#domain/cluster/raft/leadership.ts';
import { quorumOf, type Quorum } from '#domain/cluster/raft/quorum.ts';
import { lastingLogStatus, logStatus } from '#domain/cluster/raft/replica-status.ts';
import { nameOf, type PeerNames } from './peer-names.ts';
import {
  allowForPartition,
  hasPartitionedPeer,
  lastSeenOf,
  ownPresenceIn,
  presenceIn,
  type AssemblyContext,
  type ServerSnapshot,
} from './server-snapshots.ts';

/** One server's report on its meta group. */
export interface MetaRecord extends LeaderClaim {
  readonly snapshot: ServerSnapshot;
  readonly meta: MetaFacts;
}

/** Groups the records by domain: leaf nodes with their own domain have their own meta group. */
export function metaRecords(context: AssemblyContext): ReadonlyMap<DomainName, readonly MetaRecord[]> {
  const byDomain = new Map<DomainName, MetaRecord[]>();
  for (const snapshot of context.snapshots.values()) {
    const record = snapshot.facts?.meta;
    if (!record?.value) continue;
    const records = byDomain.get(snapshot.domain) ?? [];
    records.push({ server: snapshot.name, since: null, at: record.stamp.at, snapshot, meta: record.value });
    byDomain.set(snapshot.domain, records);
  }
  return byDomain;
}

/** The latest known leader's record, even if it no longer responds. */
function latestLeaderRecord(records: readonly MetaRecord[]): MetaRecord | null {
  return strongestClaim(records.filter(claimsItself));
}

/** The last report of any leader, even one that has stepped down since: the best available peer list. */
export function latestPeerList(records: readonly MetaRecord[]): MetaRecord | null {
  const led = records.flatMap((record) => {
    const { stamp, value: meta } = record.snapshot.facts?.ledMeta ?? {};
    if (claimsItself(record)) return record;
    return stamp && meta ? { ...record, at: stamp.at, meta } : [];
  });
  return strongestClaim(led);
}

/** The peer names that any server has reported. */
export function metaPeerNames(records: readonly MetaRecord[], peerNames: PeerNames): ReadonlySet<ServerName> {
  const leader = latestPeerList(records);
  const names = new Set<ServerName>();
  for (const { server, meta } of authoritativeRecords(records)) {
    names.add(server);
    if (meta.leader !== null && !leader) names.add(meta.leader);
    for (const row of meta.replicas ?? []) {
      const name = nameOf(row, peerNames);
      if (name !== null) names.add(name);
    }
  }
  const responding = records.filter(isResponding);
  if (!responding.some(claimsItself)) for (const { server } of responding) names.add(server);
  return names;
}

/** Whether there is a peer of unknown name. It is not responding and may hold anything. */
export function hasUnnamedPeer(records: readonly MetaRecord[], peerNames: PeerNames): boolean {
  // Without a leader, a server may tell the size of the group and list no peers.
  const named = metaPeerNames(records, peerNames).size;
  if (latestPeerList(records) === null && records.some(({ meta }) => meta.size > named)) return true;
  return authoritativeRecords(records).some(({ meta }) =>
    meta.replicas?.some((row) => nameOf(row, peerNames) === null),
  );
}

/** The records whose peer lists count: the latest leader's, or all of them if there is none. */
function authoritativeRecords(records: readonly MetaRecord[]): readonly MetaRecord[] {
  const leader = latestPeerList(records);
  return leader ? [leader] : records.filter(({ meta }) => meta.replicas !== null || meta.leader !== null);
}

export function assembleMeta(
  context: AssemblyContext,
  domain: DomainName,
  records: readonly MetaRecord[],
  peerNames: PeerNames,
  previous: MetaGroup | undefined,
): MetaGroup {
  const claim = strongestClaim(records.filter((record) => isResponding(record) && claimsItself(record)));
  const source = claim ?? latest(records.filter(isResponding)) ?? latestLeaderRecord(records) ?? latest(records);
  const names = metaPeerNames(records, peerNames);
  const votes = allowForPartition(quorumFor(context, source, names, records), context, [...names]);
  const mayHaveHiddenLeader = claim === null && hasPartitionedPeer(context, [...names]);
  const leadership = leadershipOf({
    claim,
    known: context.live && records.some(isResponding) && !mayHaveHiddenLeader,
    quorum: votes,
    reportedLeader: latestLeaderRecord(records)?.server ?? source?.meta.leader ?? null,
    lostAt: (last) => lostAt(context, last, source?.at ?? context.now),
    previous: previous?.leadership,
  });
  const extra = source?.snapshot.facts?.jszMeta?.value ?? null;
  // A server that has lost quorum may claim leadership for another 10 to 20 s; ignore that claim.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L291
  const peers = peersOf(context, leadership.kind === 'led' ? claim : null, names, peerNames, previous);
  const quorum = withoutLameDucks(votes, peers);
  const fresh: MetaGroup = {
    domain,
    leadership,
    quorum,
    mark: metaMark(leadership.kind, quorum),
    peers,
    pendingRequests: source?.meta.pendingRequests ?? extra?.pendingRequests ?? null,
    snapshot: source?.meta.snapshot ?? extra?.snapshot ?? null,
    rescue: source?.meta.rescue === true || extra?.rescue === true,
    asOf: claim?.at ?? latestLeaderRecord(records)?.at ?? null,
  };
  return keepIdentity(previous, fresh);
}

function quorumFor(
  context: AssemblyContext,
  source: MetaRecord | null,
  names: ReadonlySet<ServerName>,
  records: readonly MetaRecord[],
): Quorum {
  const of = source && source.meta.size > 0 ? source.meta.size : names.size;
  // Reported from 2.15 on, only in JSZ; 0 means not reported.
  const reportedQuorum = source?.meta.quorumNeeded ?? source?.snapshot.facts?.jszMeta?.value?.quorumNeeded ?? 0;
  const need = reportedQuorum > 0 ? reportedQuorum : quorumOf(of);
  // A peer whose monitoring port is not read votes all the same.
  const isUnread = (name: ServerName) => context.partitioned.has(name) && presenceIn(context, name).kind === 'unknown';
  const unread = [...names].filter(isUnread).length;
  const have = records.filter((record) => isResponding(record) && names.has(record.server)).length + unread;
  // After a reconnect, peers are seen one by one; until then a low count means nothing.
  const isPartial = have < need && [...names].some((name) => presenceIn(context, name).kind === 'unknown');
  return { have: context.live && records.some(isResponding) && !isPartial ? have : null, need, of };
}

function peersOf(
  context: AssemblyContext,
  claim: MetaRecord | null,
  names: ReadonlySet<ServerName>,
  peerNames: PeerNames,
  previous: MetaGroup | undefined,
): readonly MetaPeer[] {
  const rows = claim?.meta.replicas ?? [];
  const named = new Map(rows.flatMap((row) => entryOf(row, peerNames)));
  const ids = new Map([...peerNames].map(([peer, name]) => [name, peer]));
  const known = [...names].sort().map((name) => {
    if (name === claim?.server) return leaderPeer(context, name, ids.get(name) ?? null);
    return followerPeer(context, name, named.get(name) ?? null, ids.get(name) ?? null, claim, previous);
  });
  const nameless = rows.filter((row) => nameOf(row, peerNames) === null);
  return [...known, ...nameless.map((row) => followerPeer(context, null, row, row.peer, claim))];
}

function leaderPeer(context: AssemblyContext, server: ServerName, peer: PeerId | null): MetaPeer {
  const presence = ownPresenceIn(context, server);
  const common = { server, peer, presence, ghost: false };
  return { ...common, role: 'leader', contact: { kind: 'self' }, log: { kind: 'leader' }, mark: 'ok' };
}

function followerPeer(
  context: AssemblyContext,
  server: ServerName | null,
  row: PeerFacts | null,
  peer: PeerId | null,
  leader: MetaRecord | null,
  previous?: MetaGroup,
): MetaPeer {
  const presence = ownPresenceIn(context, server);
  const at = leader?.at ?? null;
  const contact = contactOf(presence, row, at);
  const known = previous?.peers.find((one) => one.server === server);
  const namedLeader = server !== null && context.snapshots.get(server)?.facts?.meta?.value?.leader === leader?.server;
  const log = lastingLogStatus(
    { log: logStatus(context.live ? row : null, presence.kind === 'answering', namedLeader), asOf: at },
    known && previous && { log: known.log, asOf: previous.asOf },
  );
  const ghost = presence.kind === 'neverHeard';
  const own = logFollowerMark(presence, contact, log, row);
  const mark = own === 'ok' && isInLameDuck(presence) ? 'busy' : own;
  const common = { server, peer, role: 'follower', presence, contact, log, mark, ghost } as const;
  return row !== null && row.name === null ? { ...common, byId: true } : common;
}

/**
 * When the group lost its leader, but no earlier than the last reconnect, since there may have been a leader in
 * between. A rescue depends on this.
 */
function lostAt(context: AssemblyContext, last: ServerName | null, fallback: LocalMs): LocalMs {
  const lost = lastSeenOf(context, last) ?? fallback;
  const { at } = context.facts.link;
  return lost > at ? lost : at;
}

function metaMark(leadership: MetaGroup['leadership']['kind'], { have, of }: Quorum): HealthMark {
  if (leadership === 'unknown' || have === null) return 'unknown';
  if (leadership === 'noQuorum') return 'crit';
  if (leadership === 'electing') return 'busy';
  return have < of ? 'warn' : 'ok';
}

function entryOf(row: PeerFacts, peerNames: PeerNames): [ServerName, PeerFacts][] {
  const name = nameOf(row, peerNames);
  return name === null ? [] : [[name, row]];
}

function claimsItself({ server, meta }: MetaRecord): boolean {
  return meta.leader === server;
}

function isResponding({ snapshot }: MetaRecord): boolean {
  return snapshot.responding;
}

function latest(records: readonly MetaRecord[]): MetaRecord | null {
  return strongestClaim(records);
}
