import { compare, type Count } from '../../base/count';
import type { DurationMs, ServerMs } from '../../base/time';
import type { ReportedConsumer, ReportedConsumerConfig } from '../../replies/jsz';

/** Whether messages reach the clients of a consumer. */
export type DeliveryStatus =
  | 'open'
  /** As many messages wait for an acknowledgement as may, and none comes. */
  | 'stalled'
  /** A push consumer to whose subject nobody listens. */
  | 'unbound';

/** Whoever needs longer for a message says so, or gets it again. */
const minStallTime: DurationMs = 10_000;

/** What the leader of a consumer says at `now`, by its own clock. Where nothing waits, nothing is kept from anybody. */
export function deliveryOf(
  detail: ReportedConsumer,
  config: ReportedConsumerConfig | null,
  now: ServerMs,
): DeliveryStatus {
  if (config === null || detail.paused || compare(detail.pending, 0) <= 0) return 'open';
  if (config.deliverSubject !== null && !detail.pushBound) return 'unbound';
  if (!isAtLimit(detail.ackPending, config)) return 'open';
  const acknowledged = detail.ackFloor.lastActive ?? detail.created;
  const stallTime = Math.max(minStallTime, config.ackWait ?? 0);
  return acknowledged !== null && now - acknowledged > stallTime ? 'stalled' : 'open';
}

function isAtLimit(ackPending: Count, { maxAckPending }: ReportedConsumerConfig): boolean {
  return maxAckPending !== 'unlimited' && compare(maxAckPending, 0) > 0 && compare(ackPending, maxAckPending) >= 0;
}
