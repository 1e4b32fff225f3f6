import type { Count } from '../../domain/base/count';
import { sequenceOf } from './messages-search-params';

/** A position in a stream to jump to. */
export type Position =
  | { readonly kind: 'sequence'; readonly seq: Count }
  /** In ms since 1970. */
  | { readonly kind: 'time'; readonly time: number };

const units: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/**
 * Parses `4711`, `15m` (ago) or a date and time in the browser's time zone. Returns `null` for anything else. `now` is
 * in ms since 1970.
 */
export function positionOf(text: string, now: number): Position | null {
  const trimmed = text.trim();
  const seq = sequenceOf(trimmed.replaceAll(',', ''));
  if (seq !== null) return { kind: 'sequence', seq };
  const [, amount, unit] = /^(\d{1,6})\s*([smhd])(?: ago)?$/.exec(trimmed) ?? [];
  if (amount !== undefined && unit !== undefined)
    return { kind: 'time', time: now - Number(amount) * (units[unit] ?? 0) };
  const time = /\d{4}-\d\d-\d\d/.test(trimmed) ? Date.parse(trimmed.replace(' ', 'T')) : NaN;
  return Number.isNaN(time) ? null : { kind: 'time', time };
}
