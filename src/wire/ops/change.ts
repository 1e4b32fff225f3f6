import type { ReplyKind } from '#domain/actions/commands/action.ts';
import { serverName, type ServerName } from '#domain/base/ids.ts';
import { field, fields, flag, Mismatch, named } from '#wire/decode.ts';
import type { Family } from '#wire/decoded.ts';
import { apiFamily, refusable } from '#wire/family.ts';

/** The server accepted the request. Only a re-read shows whether it took effect. */
export interface Accepted {
  readonly accepted: true;
}

/** Replies to a step-down or a removal: `{success: true}`, or an error. */
export const successReply = apiFamily<Accepted>('success', (reply) => {
  if (!field(reply, 'success', flag)) throw new Mismatch('success: false without an error');
  return { accepted: true };
});

/** Replies to a rescue, one from each peer: `{server}`, with or without an error. */
export const rescueReply = apiFamily<{ readonly server: ServerName }>('META.RESCUE', (reply) => ({
  server: field(reply, 'server', named(serverName)),
}));

/**
 * Replies to a move or an update, which contain the stream or consumer as it was. Anything but an error counts as
 * accepted.
 */
export const streamReply = apiFamily<Accepted>('stream', () => ({ accepted: true }));

/** Replies to a request addressed to one server: `{server}`, with or without an error. */
export const serverReply = refusable<Accepted>('server', (reply) => {
  field(reply, 'server', fields);
  return { accepted: true };
});

/** Any reply that may be an error, regardless of its content. */
const anyReply = apiFamily<null>('change', () => null);

/**
 * "JetStream system temporarily unavailable."
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L697
 */
const unavailable = 10008;

/**
 * Whether the reply comes from the server that decides on the request. Besides the leader, every peer that has not seen
 * one for 10 s responds with this error. That error may arrive first, while the leader still carries out the request.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L1152
 */
export function isDecision(payload: Uint8Array): boolean {
  const reply = anyReply.read(payload);
  return reply.ok || reply.error.kind !== 'refused' || reply.error.refusal.errorCode !== unavailable;
}

/** The decoder for each way in which a server accepts a change. */
export const changeReplies: Readonly<Record<ReplyKind, Family<Accepted>>> = {
  success: successReply,
  info: streamReply,
  server: serverReply,
};
