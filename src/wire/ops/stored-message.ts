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
  const unreadable = { kind: 'unreadable', block } as const;
  const text = textOf(block);
  if (text === null) return unreadable;
  const [first = '', ...lines] = text.split('\r\n');
  // The block ends with an empty line, which splits into two empty parts.
  if (!first.startsWith('NATS/1.0') || lines.pop() !== '' || lines.pop() !== '') return unreadable;
  const read: (readonly [string, string])[] = [];
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon <= 0) return unreadable;
    read.push([line.slice(0, colon), trimSpaces(line.slice(colon + 1))]);
  }
  return { kind: 'read', fields: read };
}

/**
 * Trims spaces and tabs. No regex: one anchored at the end retries at every space, which takes minutes on a long run of
 * them.
 */
function trimSpaces(text: string): string {
  const isBlank = (at: number) => text[at] === ' ' || text[at] === '\t';
  let start = 0;
  let end = text.length;
  while (start < end && isBlank(start)) start += 1;
  while (end > start && isBlank(end - 1)) end -= 1;
  return text.slice(start, end);
}

/** Never truncated, because the subject is used in follow-up requests. */
function wholeText(value: unknown): string {
  if (typeof value !== 'string' || isMarked(value)) throw new Mismatch('not a text');
  return value;
}

function base64(value: unknown): Uint8Array {
  const text = wholeText(value);
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) throw new Mismatch('not base64');
  return Uint8Array.fromBase64(text);
}
