import { sameItems } from '#domain/base/equality.ts';
import { consumerKey, type ConsumerName } from '#domain/base/ids.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import type {
  ConsumerModel,
  ConsumerSet,
  RaftGroup,
  ReplicaModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { deliveryOf } from '#domain/cluster/model/delivery.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import {
  consumerGroup,
  consumerMark,
  consumerReplicaCount,
  type ConsumerGroup,
  type ConsumerRecord,
} from './consumer-group.ts';
import { sameConsumer } from './same-row.ts';
import { presenceIn, type AssemblyContext, type ServerSnapshot } from './server-snapshots.ts';
import { consumersIn, reportingRecord, type StreamRecord } from './stream-record.ts';

/** A stream's consumers, from the reports of its replicas. */
export function consumerRows(
  context: AssemblyContext,
  stream: StreamModel,
  records: readonly StreamRecord[],
  known: ConsumerSet,
): ConsumerSet {
  const before = new Map<ConsumerName, ConsumerModel>();
  for (const row of known.rows) before.set(row.name, row);
  const rowOf = rowMaker(context, stream);
  const rows = [...consumerRecords(records).values()].map((own) => rowOf(own, before.get(own[0].detail.name)));
  return setOf(rows, records, known);
}

/** The same if no reply is new, but a server has come or gone. Those with all their servers in service stay. */
export function consumerRowsAfterPresence(
  context: AssemblyContext,
  stream: StreamModel,
  records: readonly StreamRecord[],
  known: ConsumerSet,
): ConsumerSet {
  const isSteady = ({ server, presence }: ReplicaModel) =>
    isInService(presence) && isInService(presenceIn(context, server));
  const isTouched = ({ group, replicas }: ConsumerModel) =>
    group.leadership.kind !== 'led' || !replicas.every(isSteady);
  const touched = known.rows.filter(isTouched);
  if (touched.length === 0) return known;
  const reported = records.reduce((sum, record) => sum + (consumersIn(record)?.value.length ?? 0), 0);
  const holds = ({ snapshot }: StreamRecord) =>
    touched.some(({ replicas }) => replicas.some(({ server }) => server === snapshot.name));
  // If each is reported once, the other servers have nothing to say about them.
  const byName = consumerRecords(reported === known.rows.length ? records.filter(holds) : records);
  const rowOf = rowMaker(context, stream);
  const rows = known.rows.map((row) => {
    const own = isTouched(row) ? byName.get(row.name) : undefined;
    return own ? rowOf(own, row) : row;
  });
  return setOf(rows, records, known);
}

function rowMaker(context: AssemblyContext, stream: StreamModel) {
  const groupOf = sharedGroups(context, stream);
  return (records: ConsumerRecords, previous: ConsumerModel | undefined): ConsumerModel => {
    const fresh = consumerRow(context, stream, records, groupOf(records, previous), previous);
    return previous && sameConsumer(previous, fresh) ? previous : fresh;
  };
}

function setOf(rows: ConsumerSet['rows'], records: readonly StreamRecord[], known: ConsumerSet): ConsumerSet {
  const sources = rows.map(({ group }) => {
    const record = reportingRecord(group, records);
    return record?.source.kept.get(record.detail.name)?.consumers ?? null;
  });
  return { rows: sameItems(known.rows, rows) ? known.rows : rows, sources };
}

type ConsumerRecords = [ConsumerRecord, ...ConsumerRecord[]];

function consumerRecords(records: readonly StreamRecord[]): ReadonlyMap<ConsumerName, ConsumerRecords> {
  const byName = new Map<ConsumerName, ConsumerRecords>();
  for (const record of records) {
    const { snapshot, detail, source } = record;
    const reported = consumersIn(record);
    if (reported === null) continue;
    const configured = source.kept.get(detail.name)?.configured;
    const configs = new Map(configured === reported ? [] : configured?.value.map(({ name, config }) => [name, config]));
    const { at, time } = reported.stamp;
    for (const consumer of reported.value) {
      const withConfig = consumer.config ? consumer : { ...consumer, config: configs.get(consumer.name) ?? null };
      const own = { snapshot, at, time, detail: withConfig };
      if (byName.get(consumer.name)?.push(own) === undefined) byName.set(consumer.name, [own]);
    }
  }
  return byName;
}

/** The R1 consumers of a stream on one server are alike but for their figures, so they share one group. */
function sharedGroups(context: AssemblyContext, stream: StreamModel) {
  const shared = new Map<ServerSnapshot | RaftGroup, ConsumerGroup>();
  return (records: ConsumerRecords, previous: ConsumerModel | undefined): ConsumerGroup => {
    const config = configIn(records);
    const configured = config && consumerReplicaCount(config, stream);
    const [first] = records;
    if (configured !== 1 || records.length > 1 || !leadsAlone(first))
      return consumerGroup(context, stream, records, configured, previous);
    // A group also follows from what it was before.
    const kind = previous?.group ?? first.snapshot;
    const known = shared.get(kind);
    if (known?.reporter === first.snapshot) return known;
    const group = consumerGroup(context, stream, records, configured, previous);
    shared.set(kind, group);
    return group;
  };
}

function leadsAlone({ snapshot, detail: { group } }: ConsumerRecord): boolean {
  if (group === null) return true;
  const { leader, replicas, raftGroup, leaderSince, desired } = group;
  return leader === snapshot.name && replicas.length === 0 && (raftGroup ?? leaderSince ?? desired) === null;
}

function configIn(records: ConsumerRecords): ReportedConsumerConfig | null {
  return records.find(({ detail }) => detail.config)?.detail.config ?? null;
}

function consumerRow(
  context: AssemblyContext,
  stream: StreamModel,
  records: ConsumerRecords,
  { group, replicas, reporter, isClaimed }: ConsumerGroup,
  previous: ConsumerModel | undefined,
): ConsumerModel {
  const { detail, at, time } = records.find(({ snapshot }) => snapshot === reporter) ?? records[0];
  const config = detail.config ?? configIn(records);
  const delivery = isClaimed ? deliveryOf(detail, config, time) : 'open';
  const row = {
    key: previous?.key ?? consumerKey(stream.key, detail.name),
    stream: stream.key,
    name: detail.name,
    created: detail.created,
    config,
    group,
    replicas,
    mark: consumerMark(context, { leadership: group.leadership, quorum: group.quorum, replicas, delivery }),
    delivery,
    delivered: detail.delivered,
    ackFloor: detail.ackFloor,
    ackPending: detail.ackPending,
    redelivered: detail.redelivered,
    waiting: detail.waiting,
    pending: isClaimed ? detail.pending : null,
    pushBound: detail.pushBound,
    paused: detail.paused,
    asOf: at,
  };
  return detail.pinnedGroups === undefined ? row : { ...row, pinnedGroups: detail.pinnedGroups };
}
