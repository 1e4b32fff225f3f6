import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Bounds } from './bounds.ts';

/** Where the messages of a stream or consumer went between two reports, and where they are at the second. */
export type MessageBalance = StreamBalance | ConsumerBalance;

interface Flows {
  readonly since: LocalMs;
  readonly asOf: LocalMs;
  /** Taken in by the stream. For a consumer: those within its filter. */
  readonly accepted: Bounds;
  /** For the first time. */
  readonly delivered: Bounds;
  /** Or terminated by a client. With the ack policy `none`, a delivery counts. */
  readonly acknowledged: Bounds;
  /** Delivered, but given up at `max_deliver` or removed before an ack. */
  readonly failed: Bounds;
  /** Removed before they were delivered. */
  readonly removedUnread: Bounds;
  /** Now: not delivered yet. */
  readonly waiting: Bounds;
  /** Now: delivered and not acknowledged. */
  readonly outstanding: Bounds;
  /** Now: outstanding for longer than `ack_wait`, while no client asks for messages. */
  readonly unheld: Bounds;
}

export interface ConsumerBalance extends Flows {
  readonly kind: 'consumer';
  readonly key: ConsumerKey;
  /** How far its position is beyond the stream's last sequence. It skips that many new messages. */
  readonly ahead: number;
}

/** Apart from `accepted`, its flows are the sums of its consumers', so a message counts once for each. */
export interface StreamBalance extends Flows {
  readonly kind: 'stream';
  readonly key: StreamKey;
  /** Some consumers have not reported, or read unseen, so the sums may be too low. */
  readonly isPartial: boolean;
  /** Removed from a work queue or interest stream although no consumer had finished with them. */
  readonly discarded: Bounds | null;
  /** Now: stored in a work queue or interest stream, and waiting or outstanding for no consumer. */
  readonly unreachable: Bounds | null;
  /** Removed from it before a mirror or source had copied them, once for each. `null`: no stream is known to copy it. */
  readonly notCopied: Bounds | null;
  /** Removed from its upstreams before it had copied them. `null`: it has none. */
  readonly skipped: Bounds | null;
  /** A mirror or source into it or out of it is not copying. */
  readonly isCopyStopped: boolean;
  readonly writes: Writes;
}

/** Whether a write would be refused, and why. Servers do not count the writes that they refuse. */
export type Writes =
  | 'accepted'
  | 'full'
  | 'subjectFull'
  | 'subjectMayBeFull'
  | 'sealed'
  | 'noStorage'
  | 'noLeader'
  | 'unknown';
