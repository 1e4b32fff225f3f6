import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { AccountId, ConsumerKey, ConsumerName, ServerName, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ConsumerModel, HealthMark } from '#domain/cluster/model/cluster-model.ts';
import type { Behind } from './behind.ts';
import type { RowTrend } from './trend.ts';

/** A consumer in the list of all. Much smaller than its model, because there can be tens of thousands. */
export interface ConsumerRow {
  readonly key: ConsumerKey;
  readonly name: ConsumerName;
  readonly stream: StreamKey;
  readonly streamName: StreamName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly mark: HealthMark;
  readonly state: ConsumerState;
  /** `null` until the configuration is known. */
  readonly mode: 'pull' | 'push' | null;
  readonly isDurable: boolean;
  readonly leader: ServerName | null;
  /** `null` without a responding leader. */
  readonly unprocessed: Count | null;
  /** `null`: unknown. */
  readonly behind: Behind | null;
  readonly outstanding: Count;
  readonly maxOutstanding: Limit | null;
  readonly redelivered: Count;
  readonly waiting: Count;
  /** Stream sequences. */
  readonly delivered: Count;
  readonly ackFloor: Count;
  /** By the engine's clock. `null`: nothing was delivered since its leader took over. */
  readonly lastDelivery: LocalMs | null;
  readonly trend: Omit<RowTrend, 'id'>;
  readonly drain: Drain;
  readonly asOf: LocalMs;
}

/** Worst first. */
export const consumerStates = [
  'unavailable',
  'electing',
  'stalled',
  'unbound',
  'underReplicated',
  'unknown',
  'paused',
  'healthy',
] as const;
export type ConsumerState = (typeof consumerStates)[number];

/** Where a consumer's unprocessed messages are heading. */
export type Drain =
  /** `keepingUp`: they are delivered within seconds. `steady`: delivered as fast as new ones come. `idle`: not at all. */
  | { readonly kind: 'unknown' | 'empty' | 'keepingUp' | 'steady' | 'growing' | 'idle' }
  /** `unacknowledged`: all are delivered, but acks are outstanding. `skipping`: some never reach it. */
  | { readonly kind: 'unacknowledged' | 'skipping' }
  /** Nobody waits for them. `leftOver`: the consumer will be removed. `asleep`: its MQTT client is not connected. */
  | { readonly kind: 'leftOver' | 'asleep' }
  | { readonly kind: 'draining'; readonly in: DurationMs };

/** A backlog that takes no longer to deliver is just the messages on their way (s). */
const inFlightSeconds = 5;

/** `rate`: deliveries per second. `change`: of the unprocessed messages, per second. */
export function drainOf(
  { pending: unprocessed, ackPending }: Pick<ConsumerModel, 'pending' | 'ackPending'>,
  rate: number | null,
  change: number | null,
): Drain {
  if (unprocessed === null) return { kind: 'unknown' };
  const backlog = approximate(unprocessed);
  if (backlog === 0 && ackPending === 0) return { kind: 'empty' };
  if (backlog === 0 && !rate) return { kind: 'unacknowledged' };
  if (rate !== null && backlog <= rate * inFlightSeconds) return { kind: 'keepingUp' };
  if (rate === null || change === null) return { kind: 'unknown' };
  if (change < 0) return { kind: 'draining', in: (backlog / -change) * 1000 };
  return { kind: change > 0 ? 'growing' : rate > 0 ? 'steady' : 'idle' };
}

/** The row once it is no longer updated. */
export function toStaleConsumerRow(row: ConsumerRow): ConsumerRow {
  const trend = { ...row.trend, rate: null, growth: null };
  return {
    ...row,
    mark: 'unknown',
    state: 'unknown',
    leader: null,
    unprocessed: null,
    behind: null,
    trend,
    drain: unknownDrain,
  };
}

const unknownDrain: Drain = { kind: 'unknown' };
