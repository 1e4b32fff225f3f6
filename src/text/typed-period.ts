import type { Period } from '#lib/period.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { fromWallTime, toWallTime } from './locale.ts';
import { timestampIn } from './pasted-time.ts';

const minute = 60_000;
const day = 24 * 60 * minute;
/** On each side of a single time. */
const margin = 15 * minute;

const datePart = /(?<year>2\d{3})[-/](?<month>\d\d?)[-/](?<date>\d\d?)(?:t|\s+|$)/;
const clockPart = /(?<hours>\d\d?):(?<minutes>[0-5]\d)(?::(?<seconds>[0-5]\d)(?:[.,]\d+)?)?\s*(?<half>[ap]m)?/;
const zonePart = /(?<zone>(?:z|utc|gmt)?(?:(?<sign>[+-])(?<zoneHours>[01]?\d):?(?<zoneMinutes>[0-5]\d)?)?)/;
const timePattern = new RegExp(`^(?:${datePart.source})?(?:${clockPart.source})?\\s*${zonePart.source}$`);

/** Two times with a dash or a word between them. The second begins with a date or a time of day. */
const rangePattern = /^(.+?)\s*(?:[-–—~]|\.\.|\sto\s|至|到)\s*((?:2\d{3}[-/]|[a-z]{3} +\d|\d\d?:\d\d).*)$/i;
/** Such a `-05:00` is no end of a range: after seconds, after the T of ISO 8601, after "UTC", or with a space only before it. */
const endsInZone = /(?:\d:\d\d:\d\d(?:[.,]\d+)?|\dt\d\d:\d\d|utc|gmt|\s)-(?:0?\d|1[0-2]):[03]0$/i;

const longestTime = '2026-11-21T03:10:07.123456789+01:00'.length;

type PeriodFault = 'from' | 'to' | 'order';

interface TypedTime {
  readonly at: number;
  /** The offset from UTC that was typed (ms). It also holds for an end that has none. */
  readonly zone?: number | undefined;
  /** Of a date without a time of day: when that day ends. */
  readonly dayEnd?: number;
}

/**
 * Reads times as people type or paste them: `03:10`, `3:10 am UTC`, ISO 8601, seconds or ms since 1970, or a line of a log.
 * Without an end, it is the time around the start. A time of day is its latest occurrence, or for the end the next after
 * the start. A start that is a range, such as `03:10-03:40`, replaces the end.
 */
export function readPeriod(fromText: string, toText: string, now: number): Result<Period, PeriodFault> {
  const ranges = rangesIn(fromText.normalize('NFKC').trim(), now);
  if (ranges.length === 0) return periodBetween(fromText, toText, now);
  const periods = ranges.map(([from, to]) => periodBetween(from, to, now)).flatMap((one) => (one.ok ? one.value : []));
  const [shortest] = periods.toSorted((a, b) => a.to - a.from - (b.to - b.from));
  return shortest === undefined ? err('from') : ok(shortest);
}

/** One time, as {@link readPeriod} reads it. `null`: the text is none. */
export function readMoment(text: string, now: number): number | null {
  return readTime(text, now)?.at ?? null;
}

/** The ways to read a text as a start and an end. What only the end says, its zone or "pm", may hold for both. */
function rangesIn(text: string, now: number): readonly (readonly [string, string])[] {
  const [, before = '', after = ''] = rangePattern.exec(text) ?? [];
  if (before === '' || endsInZone.test(text)) return [];
  // A line of a log may hold a dash and another time, but does not consist of them.
  const [from = '', to = ''] = [before, after].map((one) => (one.length > longestTime ? '' : plainTime(one, now)));
  if (from === '' || to === '') return [];
  const [start, end] = [from, to].map((one) => timePattern.exec(one)?.groups ?? {});
  const halves = end?.['half'] === undefined || start?.['half'] !== undefined ? [''] : ['am', 'pm'];
  return halves.map((half) => [`${from.trim()}${half} ${start?.['zone'] ? '' : (end?.['zone'] ?? '')}`, to]);
}

function periodBetween(fromText: string, toText: string, now: number): Result<Period, PeriodFault> {
  const from = readTime(fromText, now);
  if (from === null) return err('from');
  if (toText.trim() === '')
    return ok(from.dayEnd ? { from: from.at, to: from.dayEnd } : { from: from.at - margin, to: from.at + margin });
  const end = readTime(toText, from.at + day - 1, from.zone, now);
  if (end === null) return err('to');
  const to = end.dayEnd ?? end.at;
  return to > from.at ? ok({ from: from.at, to }) : err('order');
}

function readTime(typed: string, latest: number, usualZone?: number, now = latest): TypedTime | null {
  const written = typed.normalize('NFKC').trim();
  if (/^\d{13}$/.test(written)) return { at: Number(written) };
  if (/^\d{10}(\.\d+)?$/.test(written)) return { at: Math.round(Number(written) * 1000) };
  const parts = timePattern.exec(plainTime(written, now))?.groups ?? {};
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

/** In the form of `timePattern`. Empty if the text holds no time. */
function plainTime(written: string, now: number): string {
  return (timePattern.test(written.toLowerCase()) ? written : (timestampIn(written, now) ?? '')).toLowerCase();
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
