import type { Count } from '../../base/count';
import type { ServerName } from '../../base/ids';
import type { DurationMs, ServerMs } from '../../base/time';

/** A consumer's state, as its leader tells it now. */
export interface ConsumerFacts extends ConsumerProgress {
  /** As told, to the nanosecond: another consumer of the same name is another one. */
  readonly created: string;
  /** `null` without clustering. */
  readonly leader: ServerName | null;
  readonly redelivered: Count;
  readonly waiting: Count;
  /** Messages not delivered yet ("unprocessed"). */
  readonly pending: Count;
  readonly pushBound: boolean;
  readonly lastDelivered: ServerMs | null;
  readonly lastAcknowledged: ServerMs | null;
  readonly paused: boolean;
  /** `config.pause_until`, also one that has passed. */
  readonly pauseUntil: ServerMs | null;
  readonly pauseLeft: DurationMs | null;
  /** The server's clock when it told so (2.10+). */
  readonly reportedAt: ServerMs | null;
  readonly deliverPolicy: string;
  /** 0: none. */
  readonly startSequence: Count;
  readonly isPush: boolean;
  readonly priorityPolicy: string;
  readonly priorityGroups: readonly PriorityGroup[];
  /** Made by the servers for a mirror or a source. */
  readonly internal: boolean;
}

/** A priority group, and whom it is pinned to (2.11+). */
export interface PriorityGroup {
  readonly name: string;
  readonly client: string | null;
  readonly since: ServerMs | null;
}

/** How far a consumer is. Consumer sequences count deliveries from 1 on. */
export interface ConsumerProgress {
  readonly delivered: { readonly consumerSeq: Count; readonly streamSeq: Count };
  readonly ackFloor: { readonly consumerSeq: Count; readonly streamSeq: Count };
  readonly ackPending: Count;
}
