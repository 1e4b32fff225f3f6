import { textOf } from '#domain/messages/bodies/utf8.ts';
import type { MessageHeaders } from './messages.ts';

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
