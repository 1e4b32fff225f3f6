import { compare, type Count } from '#domain/base/count.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { ReportedConsumer, ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { isMqttSession } from './consumer-plan.ts';

/** Whether messages reach a consumer's clients. */
export type DeliveryStatus =
  | 'open'
  /** Outstanding acks are at the limit, and no acknowledgements arrive. */
  | 'stalled'
  /** A push consumer whose deliver subject has no subscribers. */
  | 'unbound';

/** Clients that need longer for a message report progress, or get it redelivered. */
const minStallTime: DurationMs = 10_000;

/**
 * Derives the status from the consumer leader's report; `now` is by its clock. A consumer without unprocessed messages
 * is never stalled.
 */
export function deliveryOf(
  detail: ReportedConsumer,
  config: ReportedConsumerConfig | null,
  now: ServerMs,
): DeliveryStatus {
  if (config === null || detail.paused || isMqttSession(config)) return 'open';
  if (detail.pending === 0 && detail.ackPending === 0) return 'open';
  if (config.deliverSubject !== null && !detail.pushBound) return 'unbound';
  if (detail.pending === 0 || !isAtMaxAckPending(detail.ackPending, config)) return 'open';
  const acknowledged = detail.ackFloor.lastActive ?? detail.created;
  const stallTime = Math.max(minStallTime, config.ackWait ?? 0);
  return acknowledged !== null && now - acknowledged > stallTime ? 'stalled' : 'open';
}

export function isAtMaxAckPending(ackPending: Count, { maxAckPending }: ReportedConsumerConfig): boolean {
  return maxAckPending !== 'unlimited' && compare(maxAckPending, 0) > 0 && compare(ackPending, maxAckPending) >= 0;
}
