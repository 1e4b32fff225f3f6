import type { Count } from '#domain/base/count.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { ConsumerPosition } from '#domain/replies/jsz.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import { toLocalTime, type Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { hasClient } from '#domain/cluster/model/consumer-plan.ts';

/**
 * When a consumer with work to do last moved. The server's own times cannot tell: they are old after a quiet spell,
 * and missing after a leader change.
 */
export interface Progress {
  readonly delivered: ConsumerPosition;
  readonly ackFloor: ConsumerPosition;
  /** A client acknowledged a message or reported that it is working on one. `null`: no ack is outstanding. */
  readonly ackedAt: LocalMs | null;
  /** The ack floor moved. `null`: no ack is outstanding. */
  readonly floorAt: LocalMs | null;
  /** A client did anything. `null`: one is waiting. */
  readonly activeAt: LocalMs | null;
  /** A message was delivered or acknowledged. `null`: no client is waiting, or nothing is unprocessed. */
  readonly servedAt: LocalMs | null;
  /** Deliveries since `ackedAt` that added no outstanding ack. */
  readonly repeats: number;
  readonly ackPending: Count;
}

export function advanceProgress(earlier: Progress | undefined, consumer: ConsumerModel, at: LocalMs): Progress {
  const { delivered, ackFloor, ackPending, pending, paused } = consumer;
  const idle = {
    delivered,
    ackFloor,
    ackedAt: null,
    floorAt: null,
    activeAt: null,
    servedAt: null,
    repeats: 0,
    ackPending,
  };
  if (paused) return idle;
  const known = earlier ?? idle;
  const hasDelivered = delivered.consumerSeq !== known.delivered.consumerSeq;
  const hasFloorMoved = ackFloor.consumerSeq !== known.ackFloor.consumerSeq;
  // An in-progress ack renews the time of the last delivery, without a delivery.
  const isWorking = !hasDelivered && isLater(delivered, known.delivered);
  const hasAcked = hasFloorMoved || isWorking || isLater(ackFloor, known.ackFloor);
  const repeats = excess(
    excess(delivered.consumerSeq, known.delivered.consumerSeq),
    excess(ackPending, known.ackPending),
  );
  const latest = (hasMoved: boolean, before: LocalMs | null) => (hasMoved ? at : (before ?? at));
  return {
    delivered,
    ackFloor,
    ackedAt: ackPending === 0 ? null : latest(hasAcked, known.ackedAt),
    floorAt: ackPending === 0 ? null : latest(hasFloorMoved, known.floorAt),
    activeAt: hasClient(consumer) ? null : latest(hasAcked || hasDelivered, known.activeAt),
    servedAt: pending === 0 || !hasClient(consumer) ? null : latest(hasAcked || hasDelivered, known.servedAt),
    repeats: hasAcked || ackPending === 0 ? 0 : known.repeats + repeats,
    ackPending,
  };
}

/** Of a consumer that has been standing still, as far as the server's own times do not show that it has moved since. */
export function stillSince(since: LocalMs, consumer: ConsumerModel, stamp: Stamp): Progress {
  const { delivered, ackFloor, ackPending } = consumer;
  const latest = (...positions: readonly ConsumerPosition[]) =>
    localMs(Math.max(since, ...positions.map(({ lastActive: at }) => (at === null ? 0 : toLocalTime(at, stamp)))));
  const [ackedAt, activeAt] = [latest(ackFloor), latest(ackFloor, delivered)];
  return { delivered, ackFloor, ackedAt, floorAt: ackedAt, activeAt, servedAt: activeAt, repeats: 0, ackPending };
}

function isLater({ lastActive }: ConsumerPosition, known: ConsumerPosition): boolean {
  return lastActive !== null && lastActive > (known.lastActive ?? -Infinity);
}
