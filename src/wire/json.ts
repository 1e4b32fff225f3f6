import { randomId } from '#lib/random-id.ts';
import type { Result } from '#lib/result.ts';
import { err, ok } from '#lib/result.ts';

/** Maximum message size to parse: over eleven times the largest reply from a cluster with 10,000 streams. */
const maxBytes = 64 * 1024 * 1024;

const utf8 = new TextDecoder('utf-8', { fatal: true });
/** Spelled out, so that V8 skips ahead instead of trying each position: 40 times as fast as with a count. */
const longInteger = new RegExp(`[-\\d]${'\\d'.repeat(15)}+`, 'g');
const textOrNumber = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;

/**
 * Prefix for the digits of an integer that a `number` would round. Random on every start, so that no string from a
 * cluster can imitate it.
 */
export const mark = `${randomId()}:`;

/**
 * Parses a message. Never throws. Integers that a `number` would round are marked for {@link exactInteger}. Servers
 * write 64-bit counters as plain numbers and "no limit" as 2^64 - 1, so every reply with accounts contains some.
 */
export function parseJson(payload: Uint8Array): Result<unknown, string> {
  if (payload.byteLength > maxBytes) return err(`larger than ${maxBytes} bytes`);
  try {
    return ok(parseMarked(utf8.decode(payload)));
  } catch {
    // The parser's error message quotes the payload, so it is not passed on.
    return err('not JSON');
  }
}

/** Converts a marked integer to a `bigint`. Returns any other value unchanged. */
export function exactInteger(value: unknown): unknown {
  return typeof value === 'string' && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value;
}

/** True for an integer that was turned into a string only to get through the parser. */
export function isMarked(text: string): boolean {
  return text.startsWith(mark);
}

/**
 * The fast path checks only the characters around the digits, which can also match inside a string. The inserted quote
 * then ends that string and parsing fails at the marker. Only such messages are reparsed token by token, at several
 * times the cost.
 */
function parseMarked(text: string): unknown {
  const marked = text.replace(longInteger, (integer: string, at: number) => {
    const standsAlone = /[[:,\s]/.test(text[at - 1] ?? ' ') && /[\],}\s]/.test(text[at + integer.length] ?? ' ');
    return standsAlone && isRounded(integer) ? `"${mark}${integer}"` : integer;
  });
  if (marked.length === text.length) return JSON.parse(text);
  try {
    return JSON.parse(marked);
  } catch {
    return JSON.parse(text.replace(textOrNumber, (part) => (isRounded(part) ? `"${mark}${part}"` : part)));
  }
}

/**
 * More than 20 characters cannot be a 64-bit integer. Such a value stays a rounded number, which every integer decoder
 * rejects.
 */
function isRounded(part: string): boolean {
  return part.length <= 20 && /^-?\d{16,}$/.test(part) && !Number.isSafeInteger(Number(part));
}
