import { err, ok, type Result } from '#lib/result.ts';
import { count, type Count } from '#domain/base/count.ts';
import { isTime } from '#domain/config/schema/read.ts';

/* Parses numbers with units, without rounding. The form echoes the result, so that a misread unit is noticed. */

export type UnitFault =
  | 'notNumber'
  /** A duration without a unit: `30` is ambiguous. */
  | 'unitMissing'
  | 'unknownUnit'
  /** Months, which have no fixed length. */
  | 'months'
  /** `1,5`: a decimal comma, or a misplaced separator of thousands. */
  | 'comma'
  /** A fraction of the smallest unit, such as half a byte. */
  | 'notWhole'
  | 'notTime';

type Units = ReadonlyMap<string, bigint>;

/** Each unit with its spellings, which are separated by spaces. A Map, so that `constructor` is no unit. */
function spelled(...units: readonly (readonly [size: bigint, spellings: string])[]): Units {
  return new Map(units.flatMap(([size, spellings]) => spellings.split(' ').map((word) => [word, size])));
}

/** Powers of 1024, as in NATS and its tools, except for `kB`, `MB`, ..., which are powers of 1000. */
const byteUnits = spelled(
  [1n, 'b byte bytes 字节'],
  [1024n, 'k ki kib kibibyte kibibytes'],
  [1000n, 'kb kilobyte kilobytes'],
  [1024n ** 2n, 'm mi mib mebibyte mebibytes'],
  [1000n ** 2n, 'mb megabyte megabytes'],
  [1024n ** 3n, 'g gi gib gibibyte gibibytes'],
  [1000n ** 3n, 'gb gigabyte gigabytes'],
  [1024n ** 4n, 't ti tib tebibyte tebibytes'],
  [1000n ** 4n, 'tb terabyte terabytes'],
  [1024n ** 5n, 'p pi pib pebibyte pebibytes'],
  [1000n ** 5n, 'pb petabyte petabytes'],
);

const countUnits = spelled(
  [1000n, 'k thousand 千'],
  [10_000n, '万'],
  [1000n ** 2n, 'm million 百万'],
  [100_000_000n, '亿'],
  [1000n ** 3n, 'g billion'],
);

/** Go's units, plus the `nats` CLI's days, weeks and 365-day years. */
const timeUnits = spelled(
  [1n, 'ns nanosecond nanoseconds 纳秒'],
  [1000n, 'us µs μs microsecond microseconds 微秒'],
  [1_000_000n, 'ms msec millisecond milliseconds 毫秒'],
  [1_000_000_000n, 's sec secs second seconds 秒 秒钟'],
  [60_000_000_000n, 'm min mins minute minutes 分 分钟'],
  [3_600_000_000_000n, 'h hr hrs hour hours 时 小时 个小时'],
  [86_400_000_000_000n, 'd day days 天 日'],
  [604_800_000_000_000n, 'w wk wks week weeks 周 星期 个星期'],
  [31_536_000_000_000_000n, 'y yr yrs year years 年'],
);

/** The `nats` CLI reads `1M` as a month, and Go would read `1m` as a minute. */
const months = /\d\s*(?:M|[Mm](?:os?|onths?|ONTHS?))(?![a-zA-Z])|\d\s*个?月/;

/** `500`, `10GiB`, `1.5 M`. */
export function parseBytes(text: string): Result<Count, UnitFault> {
  return withUnit(text, byteUnits);
}

/** `250`, `1,000,000`, `1_000_000`, `2.5M`. */
export function parseCount(text: string): Result<Count, UnitFault> {
  return withUnit(text, countUnits);
}

/** `90s`, `1h30m`, `7 days`, `1 day and 12 hours`, `7天`, `0`. */
export function parseDuration(text: string): Result<Count, UnitFault> {
  if (months.test(text)) return err('months');
  const plain = text.trim().toLowerCase().replaceAll(' and ', ' ');
  if (/^[+-]?0+$/.test(plain)) return ok(0);
  const [, sign = '', parts = ''] = /^([+-]?)(.*)$/s.exec(plain) ?? [];
  const found = [...parts.matchAll(/\s*(\d+(?:\.\d+)?|\.\d+)\s*(\p{L}*)/guy)];
  const read = found.reduce((length, [part]) => length + part.length, 0);
  if (found.length === 0 || parts.slice(read).trim() !== '') return err(unreadable(plain));
  let sum = 0n;
  for (const [, amount = '', unit = ''] of found) {
    if (unit === '') return err('unitMissing');
    const value = times(amount, timeUnits.get(unit));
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
  const [, sign = '', amount, unit = ''] = /^([+-]?)(\d+(?:\.\d+)?|\.\d+)\s*(\p{L}*)$/u.exec(plain) ?? [];
  if (amount === undefined) return err(unreadable(plain));
  const value = times(amount, unit === '' ? 1n : units.get(unit));
  return value.ok ? ok(count(sign === '-' ? -value.value : value.value)) : value;
}

function unreadable(text: string): UnitFault {
  return /\d,\d/.test(text) ? 'comma' : 'notNumber';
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
