import type { LocalMs } from '../../../base/time';
import type { ConsumerPosition } from '../../../replies/jsz';
import type { ConsumerModel } from '../../model/cluster-model';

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
  /** A client did anything. `null`: one is waiting, or nothing is unprocessed. */
  readonly activeAt: LocalMs | null;
}

export function advanceProgress(earlier: Progress | undefined, consumer: ConsumerModel, at: LocalMs): Progress {
  const { delivered, ackFloor, ackPending, pending, paused } = consumer;
  const idle = { delivered, ackFloor, ackedAt: null, floorAt: null, activeAt: null };
  if (paused) return idle;
  const known = earlier ?? idle;
  const hasDelivered = delivered.consumerSeq !== known.delivered.consumerSeq;
  const hasFloorMoved = ackFloor.consumerSeq !== known.ackFloor.consumerSeq;
  // An in-progress ack renews the time of the last delivery, without a delivery.
  const isWorking = !hasDelivered && isLater(delivered, known.delivered);
  const hasAcked = hasFloorMoved || isWorking || isLater(ackFloor, known.ackFloor);
  const latest = (hasMoved: boolean, before: LocalMs | null) => (hasMoved ? at : (before ?? at));
  return {
    delivered,
    ackFloor,
    ackedAt: ackPending === 0 ? null : latest(hasAcked, known.ackedAt),
    floorAt: ackPending === 0 ? null : latest(hasFloorMoved, known.floorAt),
    activeAt: pending === 0 || hasClient(consumer) ? null : latest(hasAcked || hasDelivered, known.activeAt),
  };
}

export function hasClient({ pushBound, waiting }: ConsumerModel): boolean {
  return pushBound || waiting > 0;
}

function isLater({ lastActive }: ConsumerPosition, known: ConsumerPosition): boolean {
  return lastActive !== null && lastActive > (known.lastActive ?? -Infinity);
}
