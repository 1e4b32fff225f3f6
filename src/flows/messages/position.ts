import type { Count } from '#domain/base/count.ts';
import { fromWallTime } from '#text/locale.ts';
import { sequenceOf } from './messages-search-params.ts';

/** A position in a stream to jump to. */
export type Position =
  | { readonly kind: 'sequence'; readonly seq: Count }
  /** In ms since 1970. */
  | { readonly kind: 'time'; readonly time: number; readonly isAge?: true };

export type RangeSide = 'first' | 'last';

const units: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/**
 * Parses `4711`, `15m` (ago) or a date and time in the time zone shown. Returns `null` for anything else. `now` is
 * in ms since 1970. A date and time stands for the `first` or the `last` millisecond of the day, minute or second typed.
 */
export function positionOf(text: string, now: number, side: RangeSide = 'first'): Position | null {
  const trimmed = text.trim();
  const seq = sequenceOf(trimmed.replaceAll(',', ''));
  if (seq !== null) return { kind: 'sequence', seq };
  const [, amount, unit] = /^(\d{1,6})\s*([smhd])(?: ago)?$/.exec(trimmed) ?? [];
  if (amount !== undefined && unit !== undefined)
    return { kind: 'time', time: now - Number(amount) * (units[unit] ?? 0), isAge: true };
  const time = timeOf(trimmed, side);
  return Number.isNaN(time) ? null : { kind: 'time', time };
}

function timeOf(text: string, side: RangeSide): number {
  const [, day, clock, zone = ''] = /^(\d{4}-\d\d-\d\d)(?:[ T]([\d:.]+)(Z|[+-][\d:]+)?)?$/i.exec(text) ?? [];
  // `Date` would take 31 February for a day in March.
  if (day === undefined || new Date(day).getUTCDate() !== Number(day.slice(-2))) return NaN;
  const whole = side === 'first' ? '00:00:00.000' : '23:59:59.999';
  const time = Date.parse(`${day}T${clock ?? ''}${whole.slice(clock?.length ?? 0)}${zone || 'Z'}`);
  return zone === '' && !Number.isNaN(time) ? fromWallTime(time) : time;
}
