import type { MessageHeaders } from '../../domain/messages/reading/messages';
import { count, type Count } from '../../domain/base/count';
import { serverMs, type ServerMs } from '../../domain/base/time';
import { counter, field, fields, Mismatch, optional, time } from '../decode';
import { apiFamily } from '../family';
import { isMarked } from '../json';

/** A message as stored in a stream. */
export interface StoredMessage {
  readonly seq: Count;
  readonly subject: string;
  readonly time: ServerMs;
  /** With nanosecond precision. */
  readonly timeText: string;
  /** From a replica, as the client library parsed them: their order and malformed lines are lost. */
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

/** One reply to `DIRECT.GET`: a message, or why there is none. */
export type DirectReply =
  | {
      readonly kind: 'message';
      readonly message: Omit<StoredMessage, 'headerBlock'>;
      /**
       * Number of matching messages after this one. `null`: the server does not count them, and sends only one message.
       */
      readonly pending: Count | null;
    }
  /**
   * The end of a batch, with the number of matching messages after it.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L5901
   */
  | { readonly kind: 'end'; readonly pending: Count | null }
  | { readonly kind: 'none' }
  /** Rejected or malformed. */
  | { readonly kind: 'unreadable' };

/**
 * Decodes a reply from the headers that the server appends (`genHeader`). They come last, whatever the publisher wrote
 * before them.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L5899
 */
export function readDirectReply(
  added: ReadonlyMap<string, string> | undefined,
  status: number | undefined,
  payload: Uint8Array,
  earlier: readonly (readonly [string, string])[] = [],
): DirectReply {
  const seq = digits(added?.get('Nats-Sequence'));
  const pending = digits(added?.get('Nats-Num-Pending'));
  if (seq !== null) {
    const subject = added?.get('Nats-Subject') ?? '';
    const timeText = added?.get('Nats-Time-Stamp') ?? '';
    const ms = Date.parse(timeText);
    if (subject === '' || Number.isNaN(ms)) return { kind: 'unreadable' };
    const own = [...earlier, ...[...(added ?? [])].filter(([name]) => !appended.has(name))];
    const headers = { kind: 'read', fields: own } as const;
    return {
      kind: 'message',
      message: { seq, subject, time: serverMs(ms), timeText, headers, body: payload },
      pending,
    };
  }
  if (status === 204) return { kind: 'end', pending };
  return status === 404 ? { kind: 'none' } : { kind: 'unreadable' };
}

const appended: ReadonlySet<string> = new Set(
  ['Stream', 'Subject', 'Sequence', 'Time-Stamp', 'Num-Pending', 'Last-Sequence'].map((name) => `Nats-${name}`),
);
const none = new Uint8Array();
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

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

function textOf(bytes: Uint8Array): string | null {
  try {
    return strict.decode(bytes);
  } catch {
    return null;
  }
}

function digits(text: string | undefined): Count | null {
  return text !== undefined && /^\d{1,20}$/.test(text) ? count(BigInt(text)) : null;
}

/** Never truncated, because the subject is used in follow-up requests. */
function wholeText(value: unknown): string {
  if (typeof value !== 'string' || isMarked(value)) throw new Mismatch('not a text');
  return value;
}

function base64(value: unknown): Uint8Array {
  const text = wholeText(value);
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) throw new Mismatch('not base64');
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index += 1) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
