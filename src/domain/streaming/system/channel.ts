import type { DurationMs } from '#domain/base/time.ts';

/** As in NATS Streaming, 0 means no limit. */
export interface ChannelLimits {
  readonly maxMessages: number;
  readonly maxBytes: number;
  readonly maxAge: DurationMs;
  readonly maxSubscriptions: number;
  readonly maxInactivity: DurationMs;
}

/** One entry of `channelsz`. A sequence beyond 2^53 makes the response unreadable. */
export interface ChannelReport {
  readonly name: string;
  readonly messages: number;
  readonly bytes: number;
  /** Both are 0 before the first message. Once all have expired, `firstSeq` is `lastSeq + 1`. */
  readonly firstSeq: number;
  readonly lastSeq: number;
  readonly subscriptions: readonly ChannelSubscription[];
}

export interface StreamingChannel extends ChannelReport {
  /** The monitoring port of the server that has it. Overlapping partitions have a channel each, of the same name. */
  readonly monitor: string;
  /** With everything that it inherits. */
  readonly limits: ChannelLimits;
}

/** One entry of `clientsz`. An id can be connected only once, whatever channels it uses. */
export interface ConnectedClient {
  readonly id: string;
  readonly heartbeatInbox: string;
}

/** A queue group has one for each member. A durable group without members has one that is offline. */
export interface ChannelSubscription {
  /** May be empty for a queue group that is offline. */
  readonly clientId: string;
  /** `null`: not durable. For a queue group, the part of `queue_name` before the first colon. */
  readonly durable: string | null;
  readonly queue: string | null;
  readonly isOffline: boolean;
  readonly maxInFlight: number;
  readonly ackWait: DurationMs;
  readonly lastSent: number;
  /** Sent and not acknowledged. */
  readonly pending: number;
  readonly isStalled: boolean;
}
