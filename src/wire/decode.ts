import { count, type Count, type Limit } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { serverMs, type DurationMs, type ServerMs } from '#domain/base/time.ts';
import { maxDepth } from '#lib/max-depth.ts';
import { exactInteger, isMarked } from './json.ts';

/**
 * The building block of all decoders. A decoder returns a value or throws a {@link Mismatch}, which is caught in
 * `family.ts` and never leaves this folder. Throwing keeps bookkeeping off the hot path of 20,000 fields per poll.
 */
export type Decoder<T> = (value: unknown) => T;

/** An object from a reply, with its fields not yet validated. */
export type ReplyFields = Readonly<Record<string, unknown>>;

/** A value of the wrong shape, and its path. Contains no part of the payload. */
export class Mismatch extends Error {
  override readonly name = 'Mismatch';
  /** Outermost first, for example `data`, `streams`, `[3]`. */
  readonly path: string[] = [];
  constructor(readonly reason: string) {
    super(reason);
  }
  override toString(): string {
    const path = this.path.map((part, index) => (index === 0 || part.startsWith('[') ? part : `.${part}`)).join('');
    return path === '' ? this.reason : `${path}: ${this.reason}`;
  }
}

/** Maximum characters per string, more than any name or subject may have. */
const maxText = 4096;
/** Maximum items per list. */
const maxRows = 100_000;

/** Prepends a path segment to a mismatch as it propagates. */
function within(part: string, error: unknown): unknown {
  if (error instanceof Mismatch) error.path.unshift(part);
  return error;
}

export function fields(value: unknown): ReplyFields {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw new Mismatch('not an object');
  return value as ReplyFields;
}

export function field<T>(from: ReplyFields, name: string, decoder: Decoder<T>): T {
  try {
    return decoder(from[name]);
  } catch (error) {
    throw within(name, error);
  }
}

/** For fields that some versions omit. Go treats absent and `null` alike. */
export function optional<T, U>(from: ReplyFields, name: string, decoder: Decoder<T>, otherwise: U): T | U {
  const value = from[name];
  if (value === undefined || value === null) return otherwise;
  try {
    return decoder(value);
  } catch (error) {
    throw within(name, error);
  }
}

/** Absent and `null` both mean an empty list, which is how Go writes one. */
export function rows<T>(from: ReplyFields, name: string, decoder: Decoder<T>): readonly T[] {
  const value = from[name];
  if (value === undefined || value === null) return none;
  try {
    return listOf(decoder, value);
  } catch (error) {
    throw within(name, error);
  }
}

const none: readonly never[] = [];

export function list<T>(decoder: Decoder<T>): Decoder<readonly T[]> {
  return (value) => listOf(decoder, value);
}

function listOf<T>(decoder: Decoder<T>, value: unknown): readonly T[] {
  if (!Array.isArray(value)) throw new Mismatch('not a list');
  if (value.length > maxRows) throw new Mismatch(`more than ${maxRows} rows`);
  // Not `push`, which reserves 17 slots for each of the many short lists that the model keeps.
  return value.map((item: unknown, index) => {
    try {
      return decoder(item);
    } catch (error) {
      throw within(`[${index}]`, error);
    }
  });
}

/** Decodes the entries of an object whose keys come from the cluster. */
export function entries<T>(decoder: (name: string, value: unknown) => T): Decoder<readonly T[]> {
  return (value) => {
    const all = Object.entries(fields(value));
    if (all.length > maxRows) throw new Mismatch(`more than ${maxRows} rows`);
    // The path uses the index, because the key is part of the payload.
    const read: T[] = [];
    try {
      for (const [name, item] of all) read.push(decoder(name, item));
    } catch (error) {
      throw within(`[${read.length}]`, error);
    }
    return read;
  };
}

/**
 * Human-readable text, kept verbatim. Long text is truncated rather than rejected, so that one description cannot make
 * a whole reply undecodable.
 */
export function text(value: unknown): string {
  if (typeof value !== 'string' || isMarked(value)) throw new Mismatch('not a text');
  return value.length > maxText ? `${value.slice(0, maxText - 1)}…` : value;
}

/**
 * A name: never empty, never truncated, and without line feeds, which separate the parts of our own keys. Other control
 * characters are accepted because servers allow them in stream names, and one such stream must not make a whole reply
 * undecodable.
 */
export function name(value: unknown): string {
  if (typeof value !== 'string' || isMarked(value)) throw new Mismatch('not a text');
  if (value === '') throw new Mismatch('empty');
  if (value.length > maxText) throw new Mismatch('too long for a name');
  if (value.includes('\n')) throw new Mismatch('a line feed in a name');
  return value;
}

/** A branded {@link name}. Many replies use the empty string for "none", which becomes `null`. */
export function nameOrNull<T>(brand: (text: string) => T): Decoder<T | null> {
  return (value) => (value === '' ? null : brand(name(value)));
}

export function named<T>(brand: (text: string) => T): Decoder<T> {
  return (value) => brand(name(value));
}

export function textOrNull(value: unknown): string | null {
  return text(value) || null;
}

export function flag(value: unknown): boolean {
  if (typeof value !== 'boolean') throw new Mismatch('not true or false');
  return value;
}

/** One of the known values, or `null` for a value that this console does not know. */
export function oneOf<T extends string>(...known: readonly T[]): Decoder<T | null> {
  return (value) => known.find((word) => word === text(value)) ?? null;
}

/** A number that may be fractional, such as a CPU percentage. */
export function decimal(value: unknown): number {
  if (typeof value !== 'number' || !Number.isFinite(value)) throw new Mismatch('not a number');
  return value;
}

/** An integer that never exceeds 2^53 on any server. */
export function integer(value: unknown): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value)) throw new Mismatch('not an integer');
  return value;
}

/** A non-negative count. */
export function size(value: unknown): number {
  const amount = integer(value);
  if (amount < 0) throw new Mismatch('negative');
  return amount;
}

const beyond64Bits = 2n ** 64n;

/** An exact 64-bit counter. */
export function counter(value: unknown): Count {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value;
  const exact = exactInteger(value);
  if (typeof exact === 'bigint' && exact >= 0n && exact < beyond64Bits) return count(exact);
  throw new Mismatch('not a counter');
}

const firstUnsigned = 2n ** 63n;

/** -1 means "no limit", also as an unsigned 64-bit value, which is how servers write unlimited reservations. */
export function limit(value: unknown): Limit {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return value < 0 ? 'unlimited' : value;
  const exact = exactInteger(value);
  if (typeof exact === 'bigint') return exact < 0n || exact >= firstUnsigned ? 'unlimited' : count(exact);
  // A value that has been through a plain JSON parser holds the same number rounded up, 18446744073709552000.
  if (typeof value === 'number' && Number.isInteger(value) && value >= Number(firstUnsigned)) return 'unlimited';
  throw new Mismatch('not a limit');
}

const rfc3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

export function time(value: unknown): ServerMs {
  const found = timeOrNull(value);
  if (found === null) throw new Mismatch('no time');
  return found;
}

/** Go's zero time, in the year 1, means "never" and becomes `null`. */
export function timeOrNull(value: unknown): ServerMs | null {
  if (typeof value !== 'string' || value.length > 40 || !rfc3339.test(value)) throw new Mismatch('not a time');
  const ms = Date.parse(value);
  if (Number.isNaN(ms)) throw new Mismatch('not a time');
  return value.startsWith('0001-') ? null : serverMs(ms);
}

/** Converts nanoseconds to milliseconds. */
export function nanoseconds(value: unknown): DurationMs {
  const exact = exactInteger(value);
  if (typeof exact === 'bigint' || (typeof exact === 'number' && Number.isInteger(exact))) return Number(exact) / 1e6;
  throw new Mismatch('not an integer');
}

/** Parses a Go duration such as `301µs` or `1h2m3.5s`. `null` for an unknown format. */
export function durationText(value: unknown): DurationMs | null {
  const whole = text(value);
  if (!/^(?:\d+(?:\.\d+)?(?:ns|us|µs|μs|ms|s|m|h|d|y))+$/u.test(whole) || whole.length > 60) return null;
  const parts = whole.matchAll(/(\d+(?:\.\d+)?)(ns|us|µs|μs|ms|s|m|h|d|y)/gu);
  return [...parts].reduce((sum, [, amount, unit]) => sum + Number(amount) * (unitMs[unit ?? ''] ?? 0), 0);
}

const unitMs: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  y: 31_536_000_000,
};

/** A value that this console only displays. Kept as received, with long strings truncated. */
export function raw(value: unknown): unknown {
  return copy(value, 0);
}

function copy(value: unknown, depth: number): unknown {
  if (depth > maxDepth) throw new Mismatch('nested too deeply');
  if (typeof value === 'string') return isMarked(value) ? exactInteger(value) : text(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return list((item) => copy(item, depth + 1))(value);
  return Object.fromEntries(entries((key, item) => [key, copy(item, depth + 1)] as const)(value));
}

/** The fields that have no dedicated property. Returns `last` if they are the same, as they are for most neighbours. */
export function otherThan(isKnown: (name: string) => boolean, from: ReplyFields, last: ReplyFields): ReplyFields {
  const names = Object.keys(from).filter((key) => !isKnown(key));
  const isSame = (key: string) => Object.hasOwn(last, key) && deepEqual(last[key], from[key]);
  if (names.length === Object.keys(last).length && names.every(isSame)) return last;
  return fields(raw(Object.fromEntries(names.map((key) => [key, from[key]]))));
}
