import { keepIdentity } from '../../base/equality';
import type { ConsumerKey } from '../../base/ids';
import { localMs, type DurationMs, type LocalMs } from '../../base/time';
import { reportedConsumers } from '../assembly/reports';
import type { BalanceBook } from '../balance/book';
import type { ConsumerLedger } from '../balance/consumer-ledger';
import { isRecent } from '../balance/spell';
import type { Stamp } from '../facts/stamp';
import type { ClusterModel, ConsumerModel, StreamModel } from '../model/cluster-model';
import { isLeftOver, isMqttSession } from '../model/consumer-plan';
import { drainOf, type ConsumerRow, type ConsumerState, type Drain } from './consumer-row';
import type { TrendHistory } from './history';
import { growthOf, pointsOf, windowOf } from './points';
import { rowTrendOf } from './read';

/** Where the backlog is heading is judged from this long at least, and from two polls (ms). */
const minDrainSpan: DurationMs = 30_000;

/** A row's times may trail by this much, so that an idle consumer's row stays the same from poll to poll (ms). */
const slack = { asOf: 120_000, lastDelivery: 1000 } as const;

/** After its latest loss, a consumer is said to be missing messages for this long. */
const stillLosing: DurationMs = 60_000;

export interface ConsumerList {
  readonly rows: ReadonlyMap<ConsumerKey, ConsumerRow>;
  /** What the rows were made from. */
  readonly consumers: ClusterModel['consumers'];
  readonly version: number;
}

/** The consumers of all streams, or of one. Unchanged rows keep their identity. */
export function consumerList(
  history: TrendHistory,
  balances: BalanceBook,
  model: ClusterModel,
  only: string | undefined,
  known: ConsumerList | undefined,
): ConsumerList {
  const recent = windowOf(history, 'consumer', 'minutes');
  const span = Math.max(minDrainSpan, 2 * history.periods.consumers);
  const count = Math.min(recent.count, Math.ceil(span / recent.step) + 1);
  const lately = { from: recent.from + (recent.count - count) * recent.step, step: recent.step, count };
  const rows = new Map<ConsumerKey, ConsumerRow>();
  for (const [consumer, stream, stamp] of reportedConsumers(model)) {
    if (only !== undefined && consumer.stream !== only) continue;
    const { key, pending } = consumer;
    const before = known?.rows.get(key);
    if (before && known?.version === history.version && known.consumers.get(key) === consumer) {
      rows.set(key, before);
      continue;
    }
    const { rate, growth, spark } = rowTrendOf(history, 'consumer', key, 'minutes');
    const change = pending ? growthOf(pointsOf(history, 'consumer', key, 'unprocessed', lately), lately.step) : null;
    const row = {
      ...factsOf(consumer, stream),
      lastDelivery: unlessClose(before?.lastDelivery, lastDeliveryOf(consumer, stamp, before), slack.lastDelivery),
      trend: { rate, growth, spark },
      drain: drainByBalance(balances.consumerLedgers.get(key)) ?? drainOf(consumer, rate, change),
      asOf: unlessClose(before?.asOf, consumer.asOf, slack.asOf) ?? consumer.asOf,
    };
    const kept = keepIdentity(before, row);
    rows.set(key, kept === before ? kept : { ...row, asOf: consumer.asOf });
  }
  return { rows, consumers: model.consumers, version: history.version };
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

function factsOf(consumer: ConsumerModel, stream: StreamModel) {
  const { key, name, mark, config, group, pending, ackPending, redelivered, waiting, delivered, ackFloor } = consumer;
  return {
    key,
    name,
    stream: stream.key,
    streamName: stream.name,
    account: stream.account,
    accountName: stream.accountName,
    mark,
    state: stateOf(consumer),
    mode: config === null ? null : config.deliverSubject === null ? 'pull' : 'push',
    isDurable: config?.durable ?? false,
    leader: group.leadership.kind === 'led' ? group.leadership.by : null,
    unprocessed: pending,
    outstanding: ackPending,
    maxOutstanding: config?.maxAckPending ?? null,
    redelivered,
    waiting,
    delivered: delivered.streamSeq,
    ackFloor: ackFloor.streamSeq,
  } as const;
}

function stateOf({ mark, delivery, paused }: ConsumerModel): ConsumerState {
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
