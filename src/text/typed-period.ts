import type { Period } from '../lib/period';
import { err, ok, type Result } from '../lib/result';
import { fromWallTime, toWallTime } from './locale';

const minute = 60_000;
const day = 24 * 60 * minute;
/** On each side of a single time. */
const margin = 15 * minute;

const datePart = /(?<year>2\d{3})[-/](?<month>\d\d?)[-/](?<date>\d\d?)(?:t|\s+|$)/;
const clockPart = /(?<hours>\d\d?):(?<minutes>[0-5]\d)(?::(?<seconds>[0-5]\d)(?:[.,]\d+)?)?\s*(?<half>[ap]m)?/;
const zonePart = /(?<zone>(?:z|utc|gmt)?(?:(?<sign>[+-])(?<zoneHours>[01]?\d):?(?<zoneMinutes>[0-5]\d)?)?)/;
const timePattern = new RegExp(`^(?:${datePart.source})?(?:${clockPart.source})?\\s*${zonePart.source}$`);

interface TypedTime {
  readonly at: number;
  /** The offset from UTC that was typed (ms). It also holds for an end that has none. */
  readonly zone?: number | undefined;
  /** Of a date without a time of day: when that day ends. */
  readonly dayEnd?: number;
}

/**
 * Reads times as people type or paste them: `03:10`, `3:10 am UTC`, a server log's `2026/11/21 03:10:07.123456`, ISO 8601,
 * or ms since 1970. Without an end, it is the time around the start. A time of day is its latest occurrence, or for the
 * end the next after the start.
 */
export function readPeriod(fromText: string, toText: string, now: number): Result<Period, 'from' | 'to' | 'order'> {
  const from = readTime(fromText, now);
  if (from === null) return err('from');
  if (toText.trim() === '')
    return ok(from.dayEnd ? { from: from.at, to: from.dayEnd } : { from: from.at - margin, to: from.at + margin });
  const end = readTime(toText, from.at + day - 1, from.zone);
  if (end === null) return err('to');
  const to = end.dayEnd ?? end.at;
  return to > from.at ? ok({ from: from.at, to }) : err('order');
}

function readTime(typed: string, latest: number, usualZone?: number): TypedTime | null {
  const text = typed.normalize('NFKC').trim().toLowerCase();
  if (/^\d{13}$/.test(text)) return { at: Number(text) };
  const parts = timePattern.exec(text)?.groups ?? {};
  const number = (name: string) => Number(parts[name] ?? 0);
  const { year, hours, half } = parts;
  if ((year ?? hours) === undefined || number('hours') > (half ? 12 : 23)) return null;

  const offset = (parts['sign'] === '-' ? -1 : 1) * (number('zoneHours') * 60 + number('zoneMinutes')) * minute;
  const zone = parts['zone'] ? offset : usualZone;
  const timeOf = (wall: number) => (zone === undefined ? fromWallTime(wall) : wall - zone);
  const hour = half ? (number('hours') % 12) + (half === 'pm' ? 12 : 0) : number('hours');
  const clock = (hour * 60 + number('minutes')) * minute + number('seconds') * 1000;
  if (year === undefined) {
    const wall = zone === undefined ? toWallTime(latest) : latest + zone;
    return { at: timeOf(Math.floor((wall - clock) / day) * day + clock), zone };
  }
  const midnight = Date.UTC(number('year'), number('month') - 1, number('date'));
  if (new Date(midnight).getUTCMonth() !== number('month') - 1) return null;
  return { at: timeOf(midnight + clock), zone, ...(hours === undefined && { dayEnd: timeOf(midnight + day) }) };
}

/** A time as {@link readPeriod} reads it. */
export function typedTime(at: number): string {
  return new Date(toWallTime(at)).toISOString().slice(0, 19).replace('T', ' ');
}

/** A period with some time before and after it, in whole minutes. */
export function periodAround({ from, to }: Period): Period {
  const room = Math.max(5 * minute, (to - from) / 4);
  return { from: Math.floor((from - room) / minute) * minute, to: Math.ceil((to + room) / minute) * minute };
}
