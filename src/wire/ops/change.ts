import type { ReplyKind } from '../../domain/actions/commands/action';
import { serverName, type ServerName } from '../../domain/base/ids';
import { field, fields, flag, Mismatch, named } from '../decode';
import type { Family } from '../decoded';
import { apiFamily, refusable } from '../family';

/** The server took the request. Not that anything came of it: only reading again tells that. */
export interface Accepted {
  readonly accepted: true;
}

/** Replies to a step-down or a removal: `{success: true}`, or an error. */
export const successReply = apiFamily<Accepted>('success', (reply) => {
  if (!field(reply, 'success', flag)) throw new Mismatch('success: false without an error');
  return { accepted: true };
});

/** Replies to a rescue, of which each member sends one: `{server}`, or with an error. */
export const rescueReply = apiFamily<{ readonly server: ServerName }>('META.RESCUE', (reply) => ({
  server: field(reply, 'server', named(serverName)),
}));

/** Replies to a move or an update, which tell the stream or consumer as it was: anything but an error. */
export const streamReply = apiFamily<Accepted>('stream', () => ({ accepted: true }));

/** Replies of one server to a call of its own: `{server}`, or with an error. */
export const serverReply = refusable<Accepted>('server', (reply) => {
  field(reply, 'server', fields);
  return { accepted: true };
});

/** Any reply that may be an error instead, whatever it tells. */
const anyReply = apiFamily<null>('change', () => null);

/** "JetStream system temporarily unavailable." */
const unavailable = 10008;

/**
 * Is it the answer of the server that the request is for? Beside the leader every member answers that has heard none for
 * 10 s, with this error: it may be first, and the leader does what was asked all the same.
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
