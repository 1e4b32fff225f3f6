import { deepEqual } from '../../base/equality';
import { consumerKey, type ConsumerKey, type ConsumerName, type ServerName, type StreamName } from '../../base/ids';
import type { LocalMs, ServerMs } from '../../base/time';
import type { ConsumerDetail } from '../../replies/jsz';
import type { PeerFacts } from '../../replies/raft';
import { isNewer } from '../facts/stamp';
import type { BlockKey } from '../inventory/inventory';
import { deliveryOf, type Delivery } from '../model/delivery';
import { contactOf, logFollowerMark } from '../model/marks';
import type { ConsumerModel, Mark, ReplicaModel, StreamModel } from '../model/model';
import { withoutLeaving } from '../model/presence';
import { lastingLogLamp, logLamp, type LogLamp } from '../raft/lamps';
import { leadershipOf, strongestClaim, type Leadership } from '../raft/leadership';
import { quorumOf, type Quorum } from '../raft/quorum';
import { isLost, isPartlyUnseen, lastWordOf, presenceIn, withUnseen, type Context, type Station } from './context';
import { membersOf, rowOf, type Members } from './members';
import { withNames } from './peer-names';
import { namesItself, type StreamRecord } from './record';
import { asOfSlack, sameAsOf, sameCopies } from './same-row';
import { samePresence, type StreamBlock } from './streams';

interface ConsumerRecord {
  readonly station: Station;
  readonly at: LocalMs;
  /** The same by its own clock. */
  readonly time: ServerMs;
  readonly detail: ConsumerDetail;
}

type Blocks = ReadonlyMap<BlockKey, StreamBlock>;
type Consumers = ReadonlyMap<ConsumerKey, ConsumerModel>;

/** Consumers of the streams whose details were asked for; the previous map where no row changed. */
export function assembleConsumers(
  context: Context,
  blocks: Blocks,
  before: Blocks | undefined,
  previous: Consumers | undefined,
): Consumers {
  const same = before?.size === blocks.size && [...blocks].every(([key, block]) => block === before.get(key));
  if (previous && same) return previous;
  const consumers = new Map<ConsumerKey, ConsumerModel>();
  let changed = false;
  for (const [key, block] of blocks)
    for (const rows of consumersOf(context, block, before?.get(key), previous).values())
      for (const row of rows) {
        changed ||= previous?.get(row.key) !== row;
        consumers.set(row.key, row);
      }
  return previous && !changed && previous.size === consumers.size ? previous : consumers;
}

type ByStream = ReadonlyMap<StreamName, readonly ConsumerModel[]>;

/** Consumers of blocks already assembled: what has the same inputs has the same rows. */
const made = new WeakMap<StreamBlock, ByStream>();

function consumersOf(
  context: Context,
  block: StreamBlock,
  before: StreamBlock | undefined,
  previous: Consumers | undefined,
): ByStream {
  const ready = made.get(block);
  if (ready) return ready;
  const known = before && samePresence(before, block) ? made.get(before) : undefined;
  const byStream = new Map<StreamName, readonly ConsumerModel[]>();
  for (const [name, records] of block.records) {
    const stream = block.rows.get(name);
    if (!stream || !records.some(hasConsumers)) continue;
    const same = known && before?.rows.get(name) === stream && sameConsumers(before.records.get(name), records);
    const rows = (same ? known.get(name) : undefined) ?? consumerRows(context, stream, records, previous);
    if (rows.length > 0) byStream.set(name, rows);
  }
  made.set(block, byStream);
  return byStream;
}

function consumerRows(
  context: Context,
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

/** Are the consumers of these copies still those of the same replies? */
function sameConsumers(before: readonly StreamRecord[] | undefined, records: readonly StreamRecord[]): boolean {
  return before?.length === records.length && records.every((record, index) => sameReply(before[index], record));
}

function sameReply(before: StreamRecord | undefined, record: StreamRecord): boolean {
  const { station, source, detail } = record;
  if (before?.station.name !== station.name || before.detail.created !== detail.created) return false;
  if (isEmptied(before) !== isEmptied(record)) return false;
  if (before.source.kept === source.kept) return true;
  const [known, kept] = [before.source.kept.get(detail.name), source.kept.get(detail.name)];
  return known?.consumers === kept?.consumers && known?.consumerConfigs === kept?.consumerConfigs;
}

/**
 * A server leaves out the consumers of a copy that has none, as if it had not been asked for them. That the last one is gone
 * is told by the count alone, in a later reply than the one that named it.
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
    const { station, detail, source } = record;
    if (source.kept.size === 0 || isEmptied(record)) continue;
    const kept = source.kept.get(detail.name);
    if (!kept?.consumers || kept.consumers.created !== detail.created) continue;
    for (const consumer of kept.consumers.value) {
      const config = consumer.config ?? kept.consumerConfigs?.value.get(consumer.name) ?? null;
      const known = byName.get(consumer.name) ?? [];
      const { at, time } = kept.consumers.stamp;
      known.push({ station, at, time, detail: { ...consumer, config } });
      byName.set(consumer.name, known);
    }
  }
  return byName;
}

function consumerRow(
  context: Context,
  key: ConsumerKey,
  stream: StreamModel,
  name: ConsumerName,
  records: readonly ConsumerRecord[],
  previous: ConsumerModel | undefined,
): ConsumerModel {
  const told = records.find(({ detail }) => detail.config)?.detail.config ?? null;
  // Replicas 0: as many copies as the stream.
  const configured = told ? told.replicas || stream.replicas : null;
  const claims = records.filter(({ station, detail }) => namesItself(station.name, detail.group, configured));
  const claim = strongestClaim(claims.filter(({ station }) => station.answering).map(claimOf));
  const leader = records.find(({ station }) => station.name === claim?.server) ?? null;
  const source = leader ?? newest(records);
  const config = source.detail.config ?? told;
  const groupOf = (record: ConsumerRecord) => groupRecord(context, record);
  const members = membersOf(records.map(groupOf), leader && groupOf(leader), configured, null);
  const votes = quorumIn(context, members, stream);
  const isLedUnseen = claim === null && isPartlyUnseen(context, members.names);
  const leadership = leadershipOf({
    claim,
    known: context.live && !isLedUnseen && records.some(({ station }) => station.answering),
    quorum: votes,
    told: records.find(({ detail }) => detail.group?.leader)?.detail.group?.leader ?? null,
    lostAt: (last) => lastWordOf(context, last) ?? newest(records).at,
    previous: previous?.group.leadership,
  });
  const copies = [
    ...members.names.map((server) => copy(context, server, rowOf(members, server), members, leader, previous)),
    ...members.nameless.map((row) => copy(context, null, row, members, leader, previous)),
  ];
  const quorum = withoutLeaving(votes, copies);
  const delivery = leader === null ? 'open' : deliveryOf(leader.detail, config, leader.time);
  const { delivered, ackFloor, ackPending, redelivered, waiting, pending, pushBound, paused, group } = source.detail;
  return {
    key,
    stream: stream.key,
    name,
    created: source.detail.created,
    config,
    group: { name: group?.raftGroup ?? null, leadership, quorum, desired: leader?.detail.group?.desired ?? null },
    copies,
    mark: markOf(context, { leadership, quorum, copies, delivery }),
    delivery,
    delivered,
    ackFloor,
    ackPending,
    redelivered,
    waiting,
    pending: leader ? pending : null,
    pushBound,
    paused,
    asOf: source.at,
  };
}

function claimOf({ station, detail, at }: ConsumerRecord) {
  return { server: station.name, since: detail.group?.leaderSince ?? null, at };
}

function groupRecord({ peerNames }: Context, { station, detail }: ConsumerRecord) {
  return { server: station.name, answering: station.answering, group: withNames(detail.group, peerNames) };
}

function newest(records: readonly ConsumerRecord[]): ConsumerRecord {
  return records.reduce((best, record) => {
    if (best.station.answering !== record.station.answering) return record.station.answering ? record : best;
    return record.at > best.at ? record : best;
  });
}

function quorumIn(context: Context, members: Members, stream: StreamModel): Quorum {
  const known = context.live && stream.group.quorum.have !== null;
  const { names, of } = members;
  const have = names.filter((name) => context.stations.get(name)?.answering && !rowOf(members, name)?.pending).length;
  return withUnseen({ have: known ? Math.min(have, of) : null, need: quorumOf(of), of }, context, names);
}

function copy(
  context: Context,
  server: ServerName | null,
  row: PeerFacts | null,
  members: Members,
  leader: ConsumerRecord | null,
  previous: ConsumerModel | undefined,
): ReplicaModel {
  const presence = presenceIn(context, server);
  const isLeader = leader !== null && leader.station.name === server;
  const at = leader?.at ?? null;
  const contact = isLeader ? ({ kind: 'self' } as const) : contactOf(presence, row, at);
  const log: LogLamp = isLeader
    ? { kind: 'leader' }
    : lastingLogLamp(
        { log: logLamp(row, presence.kind === 'answering'), asOf: at },
        previous?.copies.find((known) => known.server === server),
      );
  const role = row?.pending
    ? 'pending'
    : members.of === 1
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
    // A consumer has positions, no messages of its own.
    store: isLeader ? { kind: 'leader' } : { kind: 'unknown' },
    mark: isLeader ? 'ok' : logFollowerMark(presence, contact, log, row),
    state: null,
    asOf: at,
  };
}

interface Standing {
  readonly leadership: Leadership;
  readonly quorum: Quorum;
  readonly copies: readonly ReplicaModel[];
  readonly delivery: Delivery;
}

function markOf(context: Context, { leadership, quorum: { have, of }, copies, delivery }: Standing): Mark {
  switch (leadership.kind) {
    case 'led':
      return delivery !== 'open' || (have !== null && have < of) ? 'warn' : 'ok';
    case 'electing':
      return 'busy';
    case 'noQuorum':
      return 'crit';
    case 'unknown':
      // Every copy on servers that are known not to answer: nobody can use it.
      return copies.every(({ server, presence }) => isLost(context, server, presence)) ? 'crit' : 'unknown';
  }
}

function sameConsumer(a: ConsumerModel, b: ConsumerModel): boolean {
  const slack = asOfSlack.least;
  if (!sameAsOf(a.asOf, b.asOf, slack) || !sameCopies(a.copies, b.copies, slack)) return false;
  return deepEqual({ ...a, copies: null, asOf: 0 }, { ...b, copies: null, asOf: 0 });
}
