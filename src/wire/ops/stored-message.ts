import type { MessageHeaders } from '#domain/messages/reading/messages.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';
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

/**
 * Parses a header block: `NATS/1.0`, then one line per header, where names may repeat. A malformed block is reported as
 * unreadable rather than guessed at, since not every message is published by a client library.
 */
export function readHeaderBlock(block: Uint8Array): MessageHeaders {
  if (block.length === 0) return { kind: 'read', fields: [] };
  const text = textOf(block);
  if (text === null || !text.startsWith('NATS/1.0') || !text.endsWith('\r\n\r\n')) return { kind: 'unreadable', block };
  const read: (readonly [string, string])[] = [];
  for (let at = text.indexOf('\r\n') + 2; at < text.length - 2;) {
    const colon = text.indexOf(':', at);
    const end = text.indexOf('\r\n', at);
    if (colon <= at || colon > end) return { kind: 'unreadable', block };
    read.push([text.slice(at, colon), withoutBlanks(text, colon + 1, end)]);
    at = end + 2;
  }
  return { kind: 'read', fields: read };
}

/** No regex: one anchored at the end retries at every space, which takes minutes on a long run of them. */
function withoutBlanks(text: string, start: number, end: number): string {
  while (start < end && isBlank(text[start])) start += 1;
  while (end > start && isBlank(text[end - 1])) end -= 1;
  return text.slice(start, end);
}

const isBlank = (character: string | undefined) => character === ' ' || character === '\t';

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
