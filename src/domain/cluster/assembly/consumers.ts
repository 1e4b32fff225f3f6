import { deepEqual } from '../../base/equality';
import { consumerKey, type ConsumerKey, type ConsumerName, type ServerName, type StreamName } from '../../base/ids';
import type { LocalMs, ServerMs } from '../../base/time';
import type { ReportedConsumer, ReportedConsumerConfig } from '../../replies/jsz';
import type { PeerFacts } from '../../replies/raft';
import { isNewer } from '../facts/stamp';
import type { BlockKey } from '../inventory/inventory';
import type { ConsumerModel, HealthMark, ReplicaModel, StreamModel } from '../model/cluster-model';
import { deliveryOf, type DeliveryStatus } from '../model/delivery';
import { contactOf, logFollowerMark } from '../model/marks';
import { withoutLameDucks } from '../model/presence';
import { leadershipOf, strongestClaim, type Leadership } from '../raft/leadership';
import { quorumOf, type Quorum } from '../raft/quorum';
import { lastingLogStatus, logStatus, type LogStatus } from '../raft/replica-status';
import { withNames } from './peer-names';
import { groupPeersOf, rowOf, type GroupPeers } from './peers';
import { asOfSlack, sameAsOf, sameReplicas } from './same-row';
import {
  allowForPartition,
  hasPartitionedPeer,
  isLost,
  lastSeenOf,
  presenceIn,
  type AssemblyContext,
  type ServerSnapshot,
} from './server-snapshots';
import { claimsLeadership, type StreamRecord } from './stream-record';
import { samePresence, type StreamBlock } from './streams';

interface ConsumerRecord {
  readonly snapshot: ServerSnapshot;
  readonly at: LocalMs;
  /** `at` by the server's own clock. */
  readonly time: ServerMs;
  readonly detail: ReportedConsumer;
}

type Blocks = ReadonlyMap<BlockKey, StreamBlock>;
type Consumers = ReadonlyMap<ConsumerKey, ConsumerModel>;

/** The consumers of the streams whose details were polled. Returns the previous map if no row changed. */
export function assembleConsumers(
  context: AssemblyContext,
  blocks: Blocks,
  before: Blocks | undefined,
  previous: Consumers | undefined,
): Consumers {
  const parts = [...blocks].map(([key, block]) => {
    const known = before?.get(key);
    return { byStream: consumersOf(context, block, known, previous), isNew: block !== known };
  });
  const count = parts.reduce((sum, { byStream }) => sum + countOf(byStream), 0);
  const isKnown = (rows: readonly ConsumerModel[]) => rows.every((row) => previous?.get(row.key) === row);
  if (previous?.size === count && parts.every(({ byStream, isNew }) => !isNew || [...byStream.values()].every(isKnown)))
    return previous;
  const consumers = new Map<ConsumerKey, ConsumerModel>();
  for (const { byStream } of parts)
    for (const rows of byStream.values()) for (const row of rows) consumers.set(row.key, row);
  return consumers;
}

function countOf(byStream: ByStream): number {
  let count = 0;
  for (const rows of byStream.values()) count += rows.length;
  return count;
}

type ByStream = ReadonlyMap<StreamName, readonly ConsumerModel[]>;

/** Consumer rows per assembled block: the same inputs give the same rows. */
const cache = new WeakMap<StreamBlock, ByStream>();

function consumersOf(
  context: AssemblyContext,
  block: StreamBlock,
  before: StreamBlock | undefined,
  previous: Consumers | undefined,
): ByStream {
  const ready = block.listed?.consumers ?? cache.get(block);
  if (ready) return ready;
  const known = before && samePresence(before, block) ? cache.get(before) : undefined;
  const byStream = new Map<StreamName, readonly ConsumerModel[]>();
  for (const [name, records] of block.records) {
    const stream = block.rows.get(name);
    if (!stream || !records.some(hasConsumers)) continue;
    const same = known && before?.rows.get(name) === stream && sameConsumers(before.records.get(name), records);
    const rows = (same ? known.get(name) : undefined) ?? consumerRows(context, stream, records, previous);
    if (rows.length > 0) byStream.set(name, rows);
  }
  cache.set(block, byStream);
  return byStream;
}

function consumerRows(
  context: AssemblyContext,
  stream: StreamModel,
  records: readonly StreamRecord[],
  previous: Consumers | undefined,
): readonly ConsumerModel[] {
  return [...consumerRecords(records)].map(([name, own]) => {
    const key = consumerKey(stream.key, name);
    const before = previous?.get(key);
    const fresh = consumerRow(context, key, stream, name, own, before);
    return before && sameConsumer(before, fresh) ? before : fresh;
  });
}

/** Whether these replicas' consumers still come from the same replies. */
function sameConsumers(before: readonly StreamRecord[] | undefined, records: readonly StreamRecord[]): boolean {
  return before?.length === records.length && records.every((record, index) => sameReply(before[index], record));
}

function sameReply(before: StreamRecord | undefined, record: StreamRecord): boolean {
  const { snapshot, source, detail } = record;
  if (before?.snapshot.name !== snapshot.name || before.detail.created !== detail.created) return false;
  if (isEmptied(before) !== isEmptied(record)) return false;
  if (before.source.kept === source.kept) return true;
  const [known, kept] = [before.source.kept.get(detail.name), source.kept.get(detail.name)];
  return known?.consumers === kept?.consumers && known?.configured === kept?.configured;
}

/**
 * A server omits the consumers of a replica that has none, as if they had not been requested. Only the count in a later
 * reply shows that the last one is gone.
 */
function isEmptied({ stamp, source, detail }: StreamRecord): boolean {
  const kept = source.kept.get(detail.name)?.consumers;
  return detail.state.consumers === 0 && kept != null && isNewer(stamp, kept.stamp);
}

function hasConsumers({ source, detail }: StreamRecord): boolean {
  return source.kept.size > 0 && (source.kept.get(detail.name)?.consumers ?? null) !== null;
}

function consumerRecords(records: readonly StreamRecord[]): ReadonlyMap<ConsumerName, ConsumerRecord[]> {
  const byName = new Map<ConsumerName, ConsumerRecord[]>();
  for (const record of records) {
    const { snapshot, detail, source } = record;
    if (source.kept.size === 0 || isEmptied(record)) continue;
    const kept = source.kept.get(detail.name);
    if (!kept?.consumers || kept.consumers.created !== detail.created) continue;
    const earlier = kept.configured === kept.consumers ? [] : (kept.configured?.value ?? []);
    const configs = new Map(earlier.map(({ name, config }) => [name, config]));
    for (const consumer of kept.consumers.value) {
      const withConfig = consumer.config ? consumer : { ...consumer, config: configs.get(consumer.name) ?? null };
      const known = byName.get(consumer.name) ?? [];
      const { at, time } = kept.consumers.stamp;
      known.push({ snapshot, at, time, detail: withConfig });
      byName.set(consumer.name, known);
    }
  }
  return byName;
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

function consumerRow(
  context: AssemblyContext,
  key: ConsumerKey,
  stream: StreamModel,
  name: ConsumerName,
  records: readonly ConsumerRecord[],
  previous: ConsumerModel | undefined,
): ConsumerModel {
  const reportedConfig = records.find(({ detail }) => detail.config)?.detail.config ?? null;
  const configured = reportedConfig && consumerReplicaCount(reportedConfig, stream);
  const claims = records.filter(({ snapshot, detail }) => claimsLeadership(snapshot.name, detail.group, configured));
  const claim = strongestClaim(claims.filter(({ snapshot }) => snapshot.responding).map(claimOf));
  const leader = records.find(({ snapshot }) => snapshot.name === claim?.server) ?? null;
  const source = leader ?? newest(records);
  const config = source.detail.config ?? reportedConfig;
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
  const replicas = [
    ...peers.names.map((server) =>
      consumerReplica(context, server, rowOf(peers, server), peers, records, leader, previous),
    ),
    ...peers.nameless.map((row) => consumerReplica(context, null, row, peers, records, leader, previous)),
  ];
  const quorum = withoutLameDucks(votes, replicas);
  const delivery = leader === null ? 'open' : deliveryOf(leader.detail, config, leader.time);
  const { delivered, ackFloor, ackPending, redelivered, waiting, pending, pushBound, paused, group } = source.detail;
  const { pinnedGroups } = source.detail;
  return {
    key,
    stream: stream.key,
    name,
    created: source.detail.created,
    config,
    group: { name: group?.raftGroup ?? null, leadership, quorum, desired: leader?.detail.group?.desired ?? null },
    replicas,
    mark: consumerMark(context, { leadership, quorum, replicas, delivery }),
    delivery,
    delivered,
    ackFloor,
    ackPending,
    redelivered,
    waiting,
    pending: leader ? pending : null,
    pushBound,
    paused,
    ...(pinnedGroups === undefined ? {} : { pinnedGroups }),
    asOf: source.at,
  };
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
  const contact = isLeader ? ({ kind: 'self' } as const) : contactOf(presence, row, at);
  const own = records.find(({ snapshot }) => snapshot.name === server);
  const namedLeader = own?.detail.group?.leader === leader?.snapshot.name;
  const log: LogStatus = isLeader
    ? { kind: 'leader' }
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
    store: isLeader ? { kind: 'leader' } : { kind: 'unknown' },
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

export function sameConsumer(a: ConsumerModel, b: ConsumerModel): boolean {
  const slack = asOfSlack.least;
  if (!sameAsOf(a.asOf, b.asOf, slack) || !sameReplicas(a.replicas, b.replicas, slack)) return false;
  return deepEqual({ ...a, replicas: null, asOf: 0 }, { ...b, replicas: null, asOf: 0 });
}
