import type { Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';

/** A consumer's current state, as reported by its leader. */
export interface ConsumerFacts extends ConsumerProgress {
  /** As reported, to the nanosecond; distinguishes consumers with the same name. */
  readonly created: string;
  /** `null` without clustering. */
  readonly leader: ServerName | null;
  readonly redelivered: Count;
  readonly waiting: Count;
  /** Unprocessed messages. */
  readonly pending: Count;
  readonly pushBound: boolean;
  readonly lastAcknowledged: ServerMs | null;
  readonly paused: boolean;
  /** `config.pause_until`, even if it has passed. */
  readonly pauseUntil: ServerMs | null;
  readonly pauseLeft: DurationMs | null;
  /** The time of the report, by the server's clock (2.10+). */
  readonly reportedAt: ServerMs | null;
  readonly deliverPolicy: string;
  /** 0: none. */
  readonly startSequence: Count;
  readonly isPush: boolean;
  readonly priorityPolicy: string;
  readonly priorityGroups: readonly PriorityGroup[];
  /** Created by the servers for a mirror or a source. */
  readonly internal: boolean;
}

/** A priority group and its pinned client (2.11+). */
export interface PriorityGroup {
  readonly name: string;
  readonly client: string | null;
  readonly since: ServerMs | null;
}

/** A consumer's position. Consumer sequences count deliveries, starting at 1. */
export interface ConsumerProgress {
  readonly delivered: { readonly consumerSeq: Count; readonly streamSeq: Count };
  readonly ackFloor: { readonly consumerSeq: Count; readonly streamSeq: Count };
  readonly ackPending: Count;
}
