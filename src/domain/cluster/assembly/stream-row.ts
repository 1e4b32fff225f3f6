import { compare } from '#domain/base/count.ts';
import { streamKey, type AccountId, type DomainName, type ServerName, type StreamName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { currentListing } from '#domain/cluster/facts/listing.ts';
import { clockShift } from '#domain/cluster/facts/stamp.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { ReplicaModel, StreamModel, StreamProvenance } from '#domain/cluster/model/cluster-model.ts';
import { conditionMark, conditionOf, healthOf, intakeOf } from '#domain/cluster/model/health.ts';
import { withoutLameDucks } from '#domain/cluster/model/presence.ts';
import { leadershipOf, strongestClaim, type Leadership } from '#domain/cluster/raft/leadership.ts';
import { quorumOf, type Quorum } from '#domain/cluster/raft/quorum.ts';
import { consumerCount } from './consumer-count.ts';
import { withDamage } from './damaged-replicas.ts';
import { withNames } from './peer-names.ts';
import { groupPeersOf, rowOf, type GroupPeers } from './peers.ts';
import { countsTowardQuorum, replicasOf } from './replicas.ts';
import {
  allowForPartition,
  hasPartitionedPeer,
  isLost,
  isSinceReturn,
  lastSeenOf,
  type AssemblyContext,
} from './server-snapshots.ts';
import { claimsLeadership, consumersIn, type StreamRecord } from './stream-record.ts';
import { withUnwanted } from './unwanted-subjects.ts';

export interface StreamInput {
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  /** The latest record from each server that lists the stream, including unresponsive ones, sorted by server name. */
  readonly records: readonly StreamRecord[];
  readonly config: ReportedStreamConfig | null;
  readonly remembered: RememberedStream | null;
  readonly previous: StreamModel | undefined;
}

/** The row for a stream that a server reports or once reported. */
export function streamRow(context: AssemblyContext, input: StreamInput): StreamModel {
  const { domain, account, accountName, name, records, config, remembered, previous } = input;
  const configured = config?.replicas ?? remembered?.replicas ?? null;
  const claims = records.filter(({ snapshot, detail }) => claimsLeadership(snapshot.name, detail.group, configured));
  const leader = leaderOf(claims);
  const groupOf = (record: StreamRecord) => groupRecord(context, record);
  const peers = groupPeersOf(records.map(groupOf), leader && groupOf(leader), configured, remembered);
  const replicas = replicasOf(context, records, peers, leader);
  const reported = records.some(({ snapshot }) => snapshot.responding);
  const votes = quorumIn(context, account, records, peers, replicas);
  const quorum = withoutLameDucks(votes, replicas);
  const known = context.live && reported && !(leader === null && mayHaveHiddenLeader(context, account, replicas));
  const leadership = leadershipIn(context, input, { claims, leader, votes, known });
  const health = context.live
    ? healthOf({
        reported,
        quorum,
        leadership,
        replicas,
        configured,
        reconfiguring: !!leader?.detail.group?.desired,
        lost: replicas.length > 0 && replicas.every(({ server, presence }) => isLost(context, server, presence)),
        now: context.now,
      })
    : 'unknown';
  const source = leader ?? furthestAhead(records);
  const state = source?.detail.state ?? remembered?.state ?? null;
  const mirror = source?.detail.mirror ?? null;
  const sources = source?.detail.sources ?? [];
  const upstreams = leader === null ? [] : mirror === null ? sources : [mirror, ...sources];
  const intake = intakeOf({ config, state, upstreams, ledFor: ledFor(leader) });
  const consumers = consumerCount(records, replicas, context.facts.accounts.get(account)?.oversize?.value === true);
  const row: StreamModel = {
    key: previous?.key ?? streamKey(domain, account, name),
    domain,
    account,
    accountName,
    name,
    source: sourceOf(reported),
    health,
    offline: null,
    intake,
    mark: conditionMark[conditionOf({ health, intake, replicas })],
    cluster: source?.detail.group?.cluster ?? source?.snapshot.facts?.info?.cluster ?? null,
    configuredReplicas: configured,
    config,
    group: {
      name: source?.detail.group?.raftGroup ?? null,
      leadership,
      quorum,
      desired: leader?.detail.group?.desired ?? null,
    },
    replicas,
    spare:
      reported && quorum.have !== null && leadership.kind !== 'unknown' ? Math.max(0, quorum.have - quorum.need) : null,
    state,
    clockShift: source === null ? (previous?.clockShift ?? 0) : clockShiftOf(source),
    consumers: withUnwanted(consumers, config, () => (source && consumersIn(source)?.value) ?? []),
    asOf: source?.stamp.at ?? remembered?.lastSeen ?? null,
    created: createdBy(context, records) ?? source?.detail.created ?? remembered?.created ?? null,
    mirror,
    sources,
  };
  return withDamage(row, records, previous);
}

/** In whole seconds, so that the latency of a reply does not move a time. STATSZ is small, and so the least delayed. */
function clockShiftOf({ stamp, snapshot }: StreamRecord): DurationMs {
  const shift = clockShift([stamp, ...(snapshot.facts?.statsz ?? []).map((report) => report.stamp)]);
  return Math.round(shift / 1000) * 1000 || 0;
}

/** By the leader's own clock. An R1 stream has had its leader since the server started. */
function ledFor(leader: StreamRecord | null): DurationMs | null {
  if (leader === null) return null;
  const since = leader.detail.group?.leaderSince ?? leader.snapshot.facts?.statsz[0]?.started ?? null;
  return since === null ? null : leader.stamp.time - since;
}

/**
 * Replicas of a restored stream disagree: the one that received the backup keeps the original time for a while, the
 * others have the time of the restore. The latest is stable across leader changes. Reports from an earlier connection
 * may be from another cluster.
 */
function createdBy({ facts }: AssemblyContext, records: readonly StreamRecord[]): ServerMs | null {
  return records.reduce<ServerMs | null>((latest, { stamp, detail: { created } }) => {
    if (created === null || stamp.at <= facts.link.downAt) return latest;
    return latest === null || created > latest ? created : latest;
  }, null);
}

function sourceOf(reported: boolean): StreamProvenance {
  return reported ? 'reported' : 'remembered';
}

function leaderOf(claims: readonly StreamRecord[]): StreamRecord | null {
  const own = claims.filter(({ snapshot, stamp }) => snapshot.responding && isSinceReturn(snapshot, stamp));
  if (own.length < 2) return own[0] ?? null;
  const strongest = strongestClaim(own.map(claimOf));
  return own.find(({ snapshot }) => snapshot.name === strongest?.server) ?? null;
}

function claimOf({ snapshot, detail, stamp }: StreamRecord) {
  return { server: snapshot.name, since: detail.group?.leaderSince ?? null, at: stamp.at };
}

function groupRecord({ peerNames }: AssemblyContext, { snapshot, detail }: StreamRecord) {
  return { server: snapshot.name, responding: snapshot.responding, group: withNames(detail.group, peerNames) };
}

/** The newest configuration for this incarnation of the stream, from any replica. */
export function configOf(records: readonly StreamRecord[]): ReportedStreamConfig | null {
  let best: { at: LocalMs; value: ReportedStreamConfig } | null = null;
  for (const { source, detail } of records) {
    const kept = source.kept.get(detail.name)?.config;
    if (!kept || kept.created !== detail.created) continue;
    if (best === null || kept.stamp.at > best.at) best = { at: kept.stamp.at, value: kept.value };
  }
  return best?.value ?? null;
}

/** Prefers a responding replica, then the highest last sequence, then the newer report. */
function furthestAhead(records: readonly StreamRecord[]): StreamRecord | null {
  return records.reduce<StreamRecord | null>((best, record) => {
    if (!best) return record;
    if (best.snapshot.responding !== record.snapshot.responding) return record.snapshot.responding ? record : best;
    const order = compare(record.detail.state.lastSeq, best.detail.state.lastSeq) || record.stamp.at - best.stamp.at;
    return order > 0 ? record : best;
  }, null);
}

function quorumIn(
  context: AssemblyContext,
  account: AccountId,
  records: readonly StreamRecord[],
  peers: GroupPeers,
  replicas: readonly ReplicaModel[],
): Quorum {
  const need = quorumOf(peers.of);
  if (!context.live || replicas.some(({ presence }) => presence.kind === 'unknown'))
    return { have: null, need, of: peers.of };
  const created = createdBy(context, records);
  const isLed = replicas.some(({ contact }) => contact.kind === 'self');
  const hasRows = isLed && peers.rows.length + peers.nameless.length > 0;
  const have = replicas.filter(({ server, role, contact }) => {
    if (server === null || role === 'pending') return false;
    if (context.partitioned.has(server)) return contact.kind === 'fresh';
    const row = rowOf(peers, server);
    if (hasRows && !row && contact.kind !== 'self') return false;
    const record = records.find(({ snapshot }) => snapshot.name === server) ?? null;
    return countsTowardQuorum(context.snapshots.get(server), account, record, row, created);
  }).length;
  return allowForPartition({ have: Math.min(have, peers.of), need, of: peers.of }, context, peers.names);
}

/** The leadership claims and the vote count. */
interface LeaderClaims {
  readonly claims: readonly StreamRecord[];
  readonly leader: StreamRecord | null;
  readonly votes: Quorum;
  readonly known: boolean;
}

function leadershipIn(
  context: AssemblyContext,
  { records, previous }: StreamInput,
  { claims, leader, votes, known }: LeaderClaims,
): Leadership {
  const newest = records.reduce<LocalMs | null>(
    (at, { stamp }) => (at === null || stamp.at > at ? stamp.at : at),
    null,
  );
  return leadershipOf({
    claim: leader ? claimOf(leader) : null,
    known,
    quorum: votes,
    reportedLeader: lastLeader(records, claims),
    lostAt: (last) => lastSeenOf(context, last) ?? newest ?? context.now,
    previous: previous?.group.leadership,
  });
}

/** Whether a running peer's stream report is missing, undecodable or from before an absence. It may be the leader. */
function mayHaveHiddenLeader(context: AssemblyContext, account: AccountId, replicas: readonly ReplicaModel[]): boolean {
  const servers = replicas.map(({ server }) => server);
  if (hasPartitionedPeer(context, servers)) return true;
  return replicas.some(({ server, role }) => {
    const snapshot = server === null || role === 'pending' ? undefined : context.snapshots.get(server);
    if (!snapshot?.responding) return false;
    const listing = snapshot.facts && currentListing(snapshot.facts, account);
    return listing === null || !isSinceReturn(snapshot, listing.stamp);
  });
}

/**
 * The server whose last record claims leadership although it is not responding; otherwise the one that the others still
 * name.
 */
function lastLeader(records: readonly StreamRecord[], claims: readonly StreamRecord[]): ServerName | null {
  const claimed = strongestClaim(claims.map(claimOf));
  return claimed?.server ?? records.find(({ detail }) => detail.group?.leader)?.detail.group?.leader ?? null;
}
