import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ReportedConsumer, ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import type { ConsumerModel, HealthMark, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { DeliveryStatus } from '#domain/cluster/model/delivery.ts';
import { contactOf, logFollowerMark } from '#domain/cluster/model/marks.ts';
import { withoutLameDucks } from '#domain/cluster/model/presence.ts';
import { leadershipOf, strongestClaim, type Leadership } from '#domain/cluster/raft/leadership.ts';
import { quorumOf, type Quorum } from '#domain/cluster/raft/quorum.ts';
import { lastingLogStatus, logStatus, plainStatus, type LogStatus } from '#domain/cluster/raft/replica-status.ts';
import { withNames } from './peer-names.ts';
import { groupPeersOf, rowOf, type GroupPeers } from './peers.ts';
import {
  allowForPartition,
  hasPartitionedPeer,
  isLost,
  lastSeenOf,
  presenceIn,
  type AssemblyContext,
  type ServerSnapshot,
} from './server-snapshots.ts';
import { claimsLeadership } from './stream-record.ts';

/** A consumer as last reported by one server with a replica. */
export interface ConsumerRecord {
  readonly snapshot: ServerSnapshot;
  readonly at: LocalMs;
  /** `at` by the server's own clock. */
  readonly time: ServerMs;
  readonly detail: ReportedConsumer;
}

/**
 * `replicas: 0` inherits the stream's count, except that an ephemeral consumer of a Limits stream then has one replica.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L402
 */
export function consumerReplicaCount(
  { replicas, durable }: ReportedConsumerConfig,
  stream: StreamModel,
): number | null {
  if (replicas > 0) return replicas;
  return !durable && stream.config?.retention === 'limits' ? 1 : stream.configuredReplicas;
}

/** A consumer's Raft group, and the server whose report gives its figures. */
export interface ConsumerGroup extends Pick<ConsumerModel, 'group' | 'replicas'> {
  readonly reporter: ServerSnapshot;
  /** The reporter claims to lead. */
  readonly isClaimed: boolean;
}

export function consumerGroup(
  context: AssemblyContext,
  stream: StreamModel,
  records: readonly ConsumerRecord[],
  configured: number | null,
  previous: ConsumerModel | undefined,
): ConsumerGroup {
  const claims = records.filter(({ snapshot, detail }) => claimsLeadership(snapshot.name, detail.group, configured));
  const claim = strongestClaim(claims.filter(({ snapshot }) => snapshot.responding).map(claimOf));
  const leader = records.find(({ snapshot }) => snapshot.name === claim?.server) ?? null;
  const source = leader ?? newest(records);
  const groupOf = (record: ConsumerRecord) => groupRecord(context, record);
  const peers = groupPeersOf(records.map(groupOf), leader && groupOf(leader), configured, null);
  const votes = quorumIn(context, peers, stream);
  const mayHaveHiddenLeader = claim === null && hasPartitionedPeer(context, peers.names);
  const leadership = leadershipOf({
    claim,
    known: context.live && !mayHaveHiddenLeader && records.some(({ snapshot }) => snapshot.responding),
    quorum: votes,
    reportedLeader: records.find(({ detail }) => detail.group?.leader)?.detail.group?.leader ?? null,
    lostAt: (last) => lastSeenOf(context, last) ?? newest(records).at,
    previous: previous?.group.leadership,
  });
  const replicas = peers.names
    .map((server) => consumerReplica(context, server, rowOf(peers, server), peers, records, leader, previous))
    .concat(peers.nameless.map((row) => consumerReplica(context, null, row, peers, records, leader, previous)));
  const quorum = withoutLameDucks(votes, replicas);
  const name = source.detail.group?.raftGroup ?? null;
  const group = { name, leadership, quorum, desired: leader?.detail.group?.desired ?? null };
  return { group, replicas, reporter: source.snapshot, isClaimed: leader !== null };
}

function claimOf({ snapshot, detail, at }: ConsumerRecord) {
  return { server: snapshot.name, since: detail.group?.leaderSince ?? null, at };
}

function groupRecord({ peerNames }: AssemblyContext, { snapshot, detail }: ConsumerRecord) {
  return { server: snapshot.name, responding: snapshot.responding, group: withNames(detail.group, peerNames) };
}

function newest(records: readonly ConsumerRecord[]): ConsumerRecord {
  return records.reduce((best, record) => {
    if (best.snapshot.responding !== record.snapshot.responding) return record.snapshot.responding ? record : best;
    return record.at > best.at ? record : best;
  });
}

function quorumIn(context: AssemblyContext, peers: GroupPeers, stream: StreamModel): Quorum {
  const known = context.live && stream.group.quorum.have !== null;
  const { names, of } = peers;
  const have = names.filter((name) => context.snapshots.get(name)?.responding && !rowOf(peers, name)?.pending).length;
  return allowForPartition({ have: known ? Math.min(have, of) : null, need: quorumOf(of), of }, context, names);
}

function consumerReplica(
  context: AssemblyContext,
  server: ServerName | null,
  row: PeerFacts | null,
  peers: GroupPeers,
  records: readonly ConsumerRecord[],
  leader: ConsumerRecord | null,
  previous: ConsumerModel | undefined,
): ReplicaModel {
  const presence = presenceIn(context, server);
  const isLeader = leader !== null && leader.snapshot.name === server;
  const at = leader?.at ?? null;
  const contact = isLeader ? plainStatus.self : contactOf(presence, row, at);
  const own = records.find(({ snapshot }) => snapshot.name === server);
  const namedLeader = own?.detail.group?.leader === leader?.snapshot.name;
  const log: LogStatus = isLeader
    ? plainStatus.leader
    : lastingLogStatus(
        { log: logStatus(row, presence.kind === 'answering', namedLeader), asOf: at },
        previous?.replicas.find((known) => known.server === server),
      );
  const role = row?.pending
    ? 'pending'
    : peers.of === 1
      ? 'single'
      : isLeader
        ? 'leader'
        : row
          ? 'follower'
          : 'unknown';
  return {
    server,
    peer: row?.peer ?? null,
    role,
    presence,
    contact,
    log,
    // A consumer has positions, but no messages of its own.
    store: isLeader ? plainStatus.leader : plainStatus.unknown,
    mark: isLeader ? 'ok' : logFollowerMark(presence, contact, log, row),
    state: null,
    asOf: at,
  };
}

interface ConsumerStatus {
  readonly leadership: Leadership;
  readonly quorum: Quorum;
  readonly replicas: readonly ReplicaModel[];
  readonly delivery: DeliveryStatus;
}

export function consumerMark(
  context: AssemblyContext,
  { leadership, quorum: { have, of }, replicas, delivery }: ConsumerStatus,
): HealthMark {
  switch (leadership.kind) {
    case 'led':
      return delivery !== 'open' || (have !== null && have < of) ? 'warn' : 'ok';
    case 'electing':
      return 'busy';
    case 'noQuorum':
      return 'crit';
    case 'unknown':
      // Unavailable if every replica is on a server that is known not to respond.
      return replicas.every(({ server, presence }) => isLost(context, server, presence)) ? 'crit' : 'unknown';
  }
}
