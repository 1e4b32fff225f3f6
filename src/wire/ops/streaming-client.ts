import type { ChannelMessage } from '#domain/streaming/move/digest.ts';
import { readProtobuf, writeProtobuf } from '#wire/streaming/protobuf.ts';

/*
 * The client protocol of NATS Streaming, as far as reading takes. There is no encoder for a publish, nor for an
 * unsubscribe, which would delete a durable.
 * https://github.com/nats-io/stan.go/blob/v0.10.4/pb/protocol.proto
 */

export function connectRequest(clientId: string, heartbeatInbox: string): Uint8Array {
  return writeProtobuf({ 1: clientId, 2: heartbeatInbox });
}

/** `error` is empty on success. */
export function connectResponse(
  payload: Uint8Array,
): { readonly subscribeTo: string; readonly closeTo: string; readonly error: string } | null {
  const message = readProtobuf(payload);
  return message && { subscribeTo: message.text(2), closeTo: message.text(4), error: message.text(5) };
}

/** Ends the client's subscriptions. Its durables are kept. */
export function closeRequest(clientId: string): Uint8Array {
  return writeProtobuf({ 1: clientId });
}

export interface SubscriptionOptions {
  readonly channel: string;
  readonly maxInFlight: number;
  readonly ackWaitSeconds: number;
  /** A sequence, or the durable whose position counts. */
  readonly from: number | { readonly durable: string; readonly queue: string | null };
}

const startAtSequence = 3;

export function subscriptionRequest(clientId: string, inbox: string, options: SubscriptionOptions): Uint8Array {
  const { channel, maxInFlight, ackWaitSeconds, from } = options;
  const start = typeof from === 'number' ? { 10: startAtSequence, 11: from } : { 3: from.queue ?? '', 7: from.durable };
  return writeProtobuf({ 1: clientId, 2: channel, 4: inbox, 5: maxInFlight, 6: ackWaitSeconds, ...start });
}

export function subscriptionResponse(
  payload: Uint8Array,
): { readonly ackInbox: string; readonly error: string } | null {
  const message = readProtobuf(payload);
  return message && { ackInbox: message.text(2), error: message.text(3) };
}

export function channelMessage(payload: Uint8Array): ChannelMessage | null {
  const message = readProtobuf(payload);
  const sequence = Number(message?.number(1));
  if (message === null || !Number.isSafeInteger(sequence) || sequence === 0) return null;
  return { sequence, timestamp: message.number(5), body: message.bytes(4) };
}

export function acknowledgement(channel: string, sequence: number): Uint8Array {
  return writeProtobuf({ 1: channel, 2: sequence });
}
