import { deepEqual, sameItems } from '#domain/base/equality.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { sameAsOf } from '#domain/cluster/assembly/same-row.ts';
import type { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { ConsumerLedger } from '#domain/cluster/balance/consumer-ledger.ts';
import { isRecent } from '#domain/cluster/balance/spell.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ClusterModel, ConsumerModel, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLeftOver, isMqttSession } from '#domain/cluster/model/consumer-plan.ts';
import { drainOf, type ConsumerRow, type ConsumerState, type Drain } from './consumer-row.ts';
import type { TrendHistory } from './history.ts';
import { growthOf, pointsOf, windowOf } from './points.ts';
import { encodeSpark } from './spark.ts';

/** Where the backlog is heading is judged from this long at least, and from two polls (ms). */
const minDrainSpan: DurationMs = 30_000;

/** A row's times may trail by this much, so that an idle consumer's row stays the same from poll to poll (ms). */
const slack = { asOf: 120_000, lastDelivery: 1000 } as const;

/** After its latest loss, a consumer is said to be missing messages for this long. */
const stillLosing: DurationMs = 60_000;

export interface ConsumerList {
  readonly rows: ReadonlyMap<ConsumerKey, ConsumerRow>;
  readonly streams: ReadonlyMap<StreamKey, ListPart>;
}

/** The rows of one stream, and what they were made from. */
interface ListPart {
  readonly inputs: readonly unknown[];
  readonly rows: readonly ConsumerRow[];
}

/** The consumers of all streams, or of one. Unchanged rows keep their identity. */
export function consumerList(
  history: TrendHistory,
  balances: BalanceBook,
  model: ClusterModel,
  only: StreamKey | undefined,
  known: ConsumerList | undefined,
): ConsumerList {
  const step = Math.floor(history.asOf / history.stepOf('consumer', 'minutes'));
  const streams = new Map<StreamKey, ListPart>();
  let hasChanged = false;
  for (const key of only === undefined ? model.consumersByStream.keys() : [only]) {
    const [stream, own, before] = [model.streams.get(key), model.consumersByStream.get(key), known?.streams.get(key)];
    if (stream === undefined || own === undefined) continue;
    const inputs = [own, step, history.revisionOf(key), history.behind.revisionOf(key), balances.revisionOf(key)];
    if (before && sameItems(before.inputs, inputs)) {
      streams.set(key, before);
      continue;
    }
    const rows = rowsOf({ history, balances, model }, stream, own, known?.rows);
    hasChanged ||= !sameItems(before?.rows, rows);
    streams.set(key, { inputs, rows });
  }
  if (!hasChanged && known?.streams.size === streams.size) return { rows: known.rows, streams };
  const rows = new Map<ConsumerKey, ConsumerRow>();
  for (const part of streams.values()) for (const row of part.rows) rows.set(row.key, row);
  return { rows, streams };
}

function rowsOf(
  { history, balances, model }: { history: TrendHistory; balances: BalanceBook; model: ClusterModel },
  stream: StreamModel,
  { rows, sources }: ConsumerSet,
  known: ConsumerList['rows'] | undefined,
): readonly ConsumerRow[] {
  const recent = windowOf(history, 'consumer', 'minutes');
  const span = Math.max(minDrainSpan, 2 * model.periods.consumers);
  const lately = Math.ceil(span / recent.step) + 1;
  const asOfSlack = Math.max(slack.asOf, span);
  return rows.map((consumer, index) => {
    const { key, pending } = consumer;
    const before = known?.get(key);
    const points = pointsOf(history, 'consumer', key, 'unprocessed', recent);
    const rate = history.tables.consumer.minutes.latest(key, 'rate');
    const change = pending ? growthOf(points.slice(-lately), recent.step) : null;
    const lastDelivery = lastDeliveryOf(consumer, sources[index]?.stamp ?? null, before);
    const row = rowOf(consumer, stream, {
      lastDelivery: unlessClose(before?.lastDelivery, lastDelivery, slack.lastDelivery),
      behind: history.behind.of(consumer),
      trend: { rate, growth: growthOf(points, recent.step), spark: encodeSpark(points) },
      drain: drainByBalance(balances.consumerLedgers.get(key)) ?? drainOf(consumer, rate, change),
    });
    return before && sameAsOf(before.asOf, row.asOf, asOfSlack) && isSameRow(before, row) ? before : row;
  });
}

/** Apart from its age. Field by field, because there can be 100,000. */
function isSameRow(a: ConsumerRow, b: ConsumerRow): boolean {
  return (
    a.unprocessed === b.unprocessed &&
    a.behind === b.behind &&
    a.outstanding === b.outstanding &&
    a.redelivered === b.redelivered &&
    a.waiting === b.waiting &&
    a.delivered === b.delivered &&
    a.ackFloor === b.ackFloor &&
    a.lastDelivery === b.lastDelivery &&
    a.mark === b.mark &&
    a.state === b.state &&
    a.leader === b.leader &&
    a.mode === b.mode &&
    a.isDurable === b.isDurable &&
    a.maxOutstanding === b.maxOutstanding &&
    a.accountName === b.accountName &&
    deepEqual(a.trend, b.trend) &&
    deepEqual(a.drain, b.drain)
  );
}

/** Where the number of unprocessed messages does not tell how a consumer is doing. */
function drainByBalance(ledger: ConsumerLedger | undefined): Drain | null {
  if (ledger === undefined) return null;
  const { row, config, stamp } = ledger.latest;
  if (isLeftOver(row, stamp.time)) return { kind: 'leftOver' };
  if (ledger.ahead > 0) return { kind: 'skipping' };
  if (isRecent(ledger.lost, stamp.at, stillLosing) && ledger.lost.setting !== null) return { kind: 'skipping' };
  if (isMqttSession(config)) return row.pushBound ? null : { kind: 'asleep' };
  return row.pending === 0 && row.ackPending > 0 && ledger.balance.unheld.least > 0 ? { kind: 'idle' } : null;
}

function rowOf(
  consumer: ConsumerModel,
  stream: StreamModel,
  { lastDelivery, behind, trend, drain }: Pick<ConsumerRow, 'lastDelivery' | 'behind' | 'trend' | 'drain'>,
): ConsumerRow {
  const { key, name, mark, config, group, pending, ackPending, redelivered, waiting, delivered, ackFloor } = consumer;
  return {
    key,
    name,
    stream: stream.key,
    streamName: stream.name,
    account: stream.account,
    accountName: stream.accountName,
    mark,
    state: consumerStateOf(consumer),
    mode: config === null ? null : config.deliverSubject === null ? 'pull' : 'push',
    isDurable: config?.durable ?? false,
    leader: group.leadership.kind === 'led' ? group.leadership.by : null,
    unprocessed: pending,
    behind,
    outstanding: ackPending,
    maxOutstanding: config?.maxAckPending ?? null,
    redelivered,
    waiting,
    delivered: delivered.streamSeq,
    ackFloor: ackFloor.streamSeq,
    lastDelivery,
    trend,
    drain,
    asOf: consumer.asOf,
  };
}

export function consumerStateOf({ mark, delivery, paused }: ConsumerModel): ConsumerState {
  switch (mark) {
    case 'crit':
      return 'unavailable';
    case 'busy':
      return 'electing';
    case 'unknown':
      return 'unknown';
    case 'warn':
      return delivery === 'open' ? 'underReplicated' : delivery;
    case 'ok':
      return paused ? 'paused' : 'healthy';
  }
}

/** A server's clock may be off, so only the distance from its own report counts. */
function lastDeliveryOf({ delivered }: ConsumerModel, stamp: Stamp | null, before: ConsumerRow | undefined) {
  if (stamp === null) return before?.lastDelivery ?? null;
  return delivered.lastActive === null ? null : localMs(stamp.at - Math.max(0, stamp.time - delivered.lastActive));
}

function unlessClose(known: LocalMs | null | undefined, fresh: LocalMs | null, within: DurationMs): LocalMs | null {
  return known != null && fresh !== null && Math.abs(fresh - known) <= within ? known : fresh;
}
