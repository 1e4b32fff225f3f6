import type { MessageHeaders } from '#domain/messages/reading/messages.ts';
import { readHeaderBlock } from '#domain/messages/reading/header-block.ts';
import type { Count } from '#domain/base/count.ts';
import type { ServerMs } from '#domain/base/time.ts';
import { counter, field, fields, Mismatch, optional, time } from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';
import { isMarked } from '#wire/json.ts';

/** A message as stored in a stream. */
export interface StoredMessage {
  readonly seq: Count;
  readonly subject: string;
  readonly time: ServerMs;
  /** With nanosecond precision. */
  readonly timeText: string;
  readonly headers: MessageHeaders;
  /** The raw header block. Empty if the message has no headers. */
  readonly headerBlock: Uint8Array;
  readonly body: Uint8Array;
}

/** The reply to `STREAM.MSG.GET`. Servers encode bytes as base64 and omit empty fields. */
export const storedMessageReply = apiFamily<StoredMessage>('STREAM.MSG.GET', (reply) => {
  const message = field(reply, 'message', fields);
  const headerBlock = optional(message, 'hdrs', base64, none);
  return {
    seq: field(message, 'seq', counter),
    subject: field(message, 'subject', wholeText),
    time: field(message, 'time', time),
    timeText: field(message, 'time', wholeText),
    headers: readHeaderBlock(headerBlock),
    headerBlock,
    body: optional(message, 'data', base64, none),
  };
});

const none = new Uint8Array();

/** Never truncated, because the subject is used in follow-up requests. */
function wholeText(value: unknown): string {
  if (typeof value !== 'string' || isMarked(value)) throw new Mismatch('not a text');
  return value;
}

function base64(value: unknown): Uint8Array {
  const text = wholeText(value);
  try {
    const bytes = Uint8Array.fromBase64(text, { lastChunkHandling: 'strict' });
    // The decoder skips blanks.
    if (4 * Math.ceil(bytes.length / 3) === text.length) return bytes;
  } catch {
    // It is reported below.
  }
  throw new Mismatch('not base64');
}
