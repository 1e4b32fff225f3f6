import { count as exact, type Count } from '#domain/base/count.ts';
import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import { serverMs, type DurationMs, type ServerMs } from '#domain/base/time.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { second } from '#domain/config/schema/duration.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';

export interface FetchArgs {
  readonly consumer: ConsumerKey;
  readonly batch: number;
  /** How long to wait for messages; 0: return only those available now. */
  readonly wait: DurationMs;
  /** `null` if the consumer has no priority group. */
  readonly group: PriorityGroupPin | null;
}

/** A priority group (2.11+), and by what the server knows the client that it is pinned to: {@link FetchResult.pin} of the last fetch. */
export interface PriorityGroupPin {
  readonly name: string;
  readonly pin: string | null;
}

/** Messages per fetch. */
export const maxFetchBatch = 100;
/** Users do not wait longer than this at a screen. */
export const maxFetchWaitSeconds = 30;

/**
 * The limits for one fetch. A consumer rejects requests beyond its own limits (409).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L4586
 */
export function fetchLimits(config: Pick<ConsumerConfig, 'maxRequestBatch' | 'maxRequestExpires'> | null): {
  readonly batch: number;
  /** Whole seconds. */
  readonly wait: number;
} {
  const capped = (own: Count | undefined, unit: number, ours: number) =>
    own === undefined || own <= 0 ? ours : Math.min(ours, Math.floor(Number(own) / unit));
  return {
    batch: capped(config?.maxRequestBatch, 1, maxFetchBatch),
    wait: capped(config?.maxRequestExpires, second, maxFetchWaitSeconds),
  };
}

/** A message delivered to Conclave, and to no other client until it is due for redelivery. */
export interface DeliveredMessage {
  readonly subject: string;
  /** `null`: the headers cannot be parsed. */
  readonly headers: HeaderLines | null;
  readonly body: Uint8Array;
  /** The ack subject; `null` if the delivery has none. */
  readonly reply: string | null;
  /** The stream sequence. */
  readonly sequence: Count;
  /** The consumer sequence. */
  readonly delivery: Count;
  /** The delivery count, including this one. */
  readonly times: number;
  /** When the stream stored the message. */
  readonly at: ServerMs;
  /** The consumer's unprocessed messages as of this delivery. */
  readonly pending: Count;
}

/** How a fetch ended. Messages received before that are valid in any case. */
export type FetchEnd =
  /** The full batch arrived. */
  | 'complete'
  /** There are no more messages now. */
  | 'empty'
  /** The wait timed out. */
  | 'expired'
  /** Another such message would make the batch too large, or the fetch too slow. */
  | 'limitReached'
  | 'consumerDeleted'
  /** The consumer's leader changed or was lost: fetch again. */
  | 'leaderChanged'
  /** Outstanding acks are at the consumer's limit. */
  | 'ackPendingFull'
  /** The group is no longer pinned to this client. */
  | 'unpinned'
  /** The consumer does not exist or has no leader. */
  | 'nobodyListens'
  | 'connectionLost'
  | 'silent'
  /** Any other status; see the server's text. */
  | 'refused';

export interface FetchResult {
  readonly deliveries: readonly DeliveredMessage[];
  readonly end: FetchEnd;
  /** The server's final status text, if any. */
  readonly text: string;
  /** False if the messages came through the system account, which cannot acknowledge them. */
  readonly canSettle: boolean;
  /** The pin id if the group is pinned to this client; send it with the next fetch. */
  readonly pin: string | null;
}

/** A client's response to a delivery. */
export type AckResponse =
  /** Processed: never redeliver. */
  | { readonly kind: 'acknowledge' }
  /** Redeliver, immediately or after a delay (ms). */
  | { readonly kind: 'negative'; readonly delay: DurationMs }
  /** Not processed, but never redeliver. The reason (2.10.4+) appears in an advisory. */
  | { readonly kind: 'terminate'; readonly reason: string }
  /** Still processing: restarts the ack wait. */
  | { readonly kind: 'inProgress' };

export interface AckArgs {
  readonly consumer: ConsumerKey;
  /** {@link DeliveredMessage.reply} */
  readonly reply: string;
  readonly verdict: AckResponse;
}

/**
 * The payload that acknowledges a delivery.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L2760
 */
export function ackBody(response: AckResponse): string {
  switch (response.kind) {
    case 'acknowledge':
      return '+ACK';
    case 'negative':
      // The server expects nanoseconds.
      return response.delay > 0 ? `-NAK {"delay": ${Math.round(response.delay * 1_000_000)}}` : '-NAK';
    case 'terminate':
      return response.reason === '' ? '+TERM' : `+TERM ${response.reason}`;
    case 'inProgress':
      return '+WPI';
  }
}

/**
 * Parses the metadata in an ack subject; `null` for any other subject.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L5517
 */
export function parseAckSubject(
  reply: string,
): Pick<DeliveredMessage, 'sequence' | 'delivery' | 'times' | 'at' | 'pending'> | null {
  const match = shortAck.exec(reply) ?? longAck.exec(reply);
  if (match === null) return null;
  const [, times, sequence, delivery, nanoseconds = '', pending] = match;
  return {
    times: Number(times),
    sequence: countOf(sequence),
    delivery: countOf(delivery),
    at: serverMs(Number(nanoseconds.slice(0, -6))),
    pending: countOf(pending),
  };
}

/** $JS.ACK.<stream>.<consumer>.<5 numbers> */
const shortAck = /^\$JS\.ACK(?:\.[^.]*){2}\.(\d{1,20})\.(\d{1,20})\.(\d{1,20})\.(\d{1,20})\.(\d{1,20})$/;
/** With <domain>.<account hash> before the stream, and optionally a random token at the end. */
const longAck = /^\$JS\.ACK(?:\.[^.]*){4}\.(\d{1,20})\.(\d{1,20})\.(\d{1,20})\.(\d{1,20})\.(\d{1,20})(?:\.|$)/;

/** Runs for every message of a verification, where a `bigint` is too slow. */
function countOf(digits = ''): Count {
  return digits.length < 16 ? Number(digits) : exact(BigInt(digits));
}

/** Whether this is the ack subject of a delivery by that consumer. */
export function isAckSubjectOf(consumer: ConsumerKey, reply: string): boolean {
  const place = consumerPlace(consumer);
  const tokens = reply.split('.');
  const [stream, name] = tokens.slice(tokens.length === 9 ? 2 : 4);
  return parseAckSubject(reply) !== null && stream === streamPlace(place.stream).name && name === place.name;
}
