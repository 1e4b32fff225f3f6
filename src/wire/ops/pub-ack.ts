import type { Count } from '#domain/base/count.ts';
import { counter, field, flag, optional, text } from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';

/** Confirms that a stream stored the message: the stream's name and the sequence. */
export interface PubAck {
  readonly stream: string;
  readonly sequence: Count;
  /** The stream already had a message with this id within the duplicate window. `sequence` is that message's. */
  readonly duplicate: boolean;
}

/** `{stream, seq}`, or an error if the message was not stored. */
export const pubAckReply = apiFamily<PubAck>('PubAck', (reply) => ({
  stream: field(reply, 'stream', text),
  sequence: field(reply, 'seq', counter),
  duplicate: optional(reply, 'duplicate', flag, false),
}));
