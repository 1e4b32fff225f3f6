import type { MessageSummary } from '#domain/actions/commands/asset-commands.ts';
import type { Count } from '#domain/base/count.ts';
import { counter, field, fields, Mismatch, name, optional, text, type Decoder } from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';
import type { StoredMessage } from './stored-message.ts';

/** A message from `STREAM.MSG.GET`, with its sequence but without its body. */
export interface SequencedMessageHead extends MessageSummary {
  readonly sequence: Count;
}

/** Replies to `STREAM.MSG.GET`. Error 10037 means that there is no such message. */
export const messageHeadReply = apiFamily<SequencedMessageHead>('STREAM.MSG.GET', (reply) => {
  const message = field(reply, 'message', fields);
  return {
    sequence: field(message, 'seq', counter),
    subject: field(message, 'subject', name),
    time: field(message, 'time', text),
    bytes: optional(message, 'data', base64Bytes, 0),
  };
});

export function headOf({ seq, subject, timeText, body }: StoredMessage): SequencedMessageHead {
  return { sequence: seq, subject, time: timeText, bytes: body.length };
}

const base64Bytes: Decoder<number> = (value) => {
  if (typeof value !== 'string') throw new Mismatch('not a text');
  const padding = value.endsWith('==') ? 2 : value.endsWith('=') ? 1 : 0;
  return Math.max(0, Math.floor((value.length * 3) / 4) - padding);
};
