import { err, ok, type Result } from '../../../lib/result';
import { count, type Count } from '../../base/count';
import { isTime } from '../schema/read';

/* Parses numbers with units, without rounding. The form echoes the result, so that a misread unit is noticed. */

export type UnitFault =
  | 'notNumber'
  /** A duration without a unit: `30` is ambiguous. */
  | 'unitMissing'
  | 'unknownUnit'
  /** A fraction of the smallest unit, such as half a byte. */
  | 'notWhole'
  | 'notTime';

type Units = Readonly<Record<string, bigint>>;

/** Powers of 1024, as in NATS and its tools, except for `kB`, `MB`, ..., which are powers of 1000. */
const byteUnits: Units = {
  b: 1n,
  k: 1024n,
  kib: 1024n,
  kb: 1000n,
  m: 1024n ** 2n,
  mib: 1024n ** 2n,
  mb: 1000n ** 2n,
  g: 1024n ** 3n,
  gib: 1024n ** 3n,
  gb: 1000n ** 3n,
  t: 1024n ** 4n,
  tib: 1024n ** 4n,
  tb: 1000n ** 4n,
  p: 1024n ** 5n,
  pib: 1024n ** 5n,
  pb: 1000n ** 5n,
};

const countUnits: Units = { k: 1000n, m: 1000n ** 2n, g: 1000n ** 3n };

/** Go's units, plus the `nats` CLI's days, weeks and 365-day years. Months have no fixed length. */
const timeUnits: Units = {
  ns: 1n,
  us: 1000n,
  µs: 1000n,
  μs: 1000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
  d: 86_400_000_000_000n,
  w: 604_800_000_000_000n,
  y: 31_536_000_000_000_000n,
};

/** `500`, `10GiB`, `1.5 M`. */
export function parseBytes(text: string): Result<Count, UnitFault> {
  return withUnit(text, byteUnits);
}

/** `250`, `1,000,000`, `1_000_000`, `2.5M`. */
export function parseCount(text: string): Result<Count, UnitFault> {
  return withUnit(text, countUnits);
}

/** `90s`, `1h30m`, `7d`, `0`. */
export function parseDuration(text: string): Result<Count, UnitFault> {
  // The `nats` CLI reads `1M` as a month.
  if (/\d\s*M(?![a-zA-Z])/.test(text)) return err('unknownUnit');
  const plain = text.trim().toLowerCase();
  if (/^[+-]?0+$/.test(plain)) return ok(0);
  const [, sign = '', parts = ''] = /^([+-]?)(.*)$/s.exec(plain) ?? [];
  const found = [...parts.matchAll(/\s*(\d+(?:\.\d+)?|\.\d+)\s*([a-zµμ]*)/gy)];
  const read = found.reduce((length, [part]) => length + part.length, 0);
  if (found.length === 0 || parts.slice(read).trim() !== '') return err('notNumber');
  let sum = 0n;
  for (const [, amount = '', unit = ''] of found) {
    if (unit === '') return err('unitMissing');
    const value = times(amount, timeUnits[unit]);
    if (!value.ok) return value;
    sum += value.value;
  }
  return ok(count(sign === '-' ? -sum : sum));
}

function withUnit(text: string, units: Units): Result<Count, UnitFault> {
  const plain = text
    .trim()
    .toLowerCase()
    .replace(/(?<=\d)[,_'\s](?=\d{3}(?!\d))/g, '');
  const [, sign = '', amount, unit = ''] = /^([+-]?)(\d+(?:\.\d+)?|\.\d+)\s*([a-z]*)$/.exec(plain) ?? [];
  if (amount === undefined) return err('notNumber');
  const value = times(amount, unit === '' ? 1n : units[unit]);
  return value.ok ? ok(count(sign === '-' ? -value.value : value.value)) : value;
}

/** Multiplies a decimal amount by a unit; fails unless the result is an integer. */
function times(amount: string, unit: bigint | undefined): Result<bigint, UnitFault> {
  if (unit === undefined) return err('unknownUnit');
  const [whole = '', fraction = ''] = amount.split('.');
  const scale = 10n ** BigInt(fraction.length);
  const product = BigInt(`${whole}${fraction}`) * unit;
  return product % scale === 0n ? ok(product / scale) : err('notWhole');
}

/** The inverse of {@link parseBytes}: `10GiB`, `1000`. */
export function bytesText(value: Count): string {
  return inUnits(value, [
    ['TiB', 1024n ** 4n],
    ['GiB', 1024n ** 3n],
    ['MiB', 1024n ** 2n],
    ['KiB', 1024n],
  ]);
}

/** The inverse of {@link parseDuration}, in the largest exact unit: `36h`, `30d`, `100ms`. */
export function durationText(value: Count): string {
  if (BigInt(value) === 0n) return '0';
  return inUnits(value, [
    ['d', 86_400_000_000_000n],
    ['h', 3_600_000_000_000n],
    ['m', 60_000_000_000n],
    ['s', 1_000_000_000n],
    ['ms', 1_000_000n],
    ['us', 1000n],
    ['ns', 1n],
  ]);
}

function inUnits(value: Count, units: readonly (readonly [string, bigint])[]): string {
  const exact = BigInt(value);
  if (exact === 0n) return '0';
  const found = units.find(([, size]) => exact % size === 0n);
  return found === undefined ? String(exact) : `${exact / found[1]}${found[0]}`;
}

/** Parses RFC 3339. Seconds and time zone are optional; the default zone is UTC. */
export function parseTimestamp(text: string): Result<string, UnitFault> {
  const plain = text.trim();
  const parts = /^(\d{4}-\d\d-\d\d)(?:[T ]+(\d\d:\d\d)(:\d\d(?:\.\d{1,9})?)?)?\s*(Z|[+-]\d\d:\d\d)?$/i.exec(plain);
  if (!parts) return err('notTime');
  const [, day = '', time = '00:00', seconds = ':00', zone = 'Z'] = parts;
  const moment = `${day}T${time}${seconds}${zone.toUpperCase()}`;
  return isTime(moment) ? ok(moment) : err('notTime');
}
