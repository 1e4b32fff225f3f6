import { approximate, type Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { formatDecimal, formatNumber, withUnit, type DurationUnit } from './locale.ts';

/** A rounded value with a separate unit, so that the unit can be muted. `exact` is for hover and copying. */
export interface FormattedValue {
  readonly value: string;
  readonly unit: string;
  readonly exact: string;
}

/** Shown in place of an unknown value. */
export const unknownText = '—';

/** About three significant digits: `1.94`, `19.4`, `194`. */
function figures(value: number): string {
  return formatDecimal(value, value < 10 ? 2 : value < 100 ? 1 : 0);
}

/** All digits, grouped: `328,917`. */
export function formatCount(value: Count | null): string {
  return value === null ? unknownText : formatNumber(value);
}

/** Abbreviated: `980`, `1.2 k`, `3.4 M`. */
export function formatCountParts(value: Count | null): FormattedValue {
  if (value === null) return { value: unknownText, unit: '', exact: unknownText };
  return scaled(approximate(value), 1000, ['', 'k', 'M', 'G', 'T', 'P', 'E'], formatCount(value));
}

/** All digits if they fit in a table column, otherwise abbreviated: `328,917`, `1.23 G`. */
export function formatTallyParts(value: Count | null): FormattedValue {
  const exact = formatCount(value);
  return exact.length <= 9 ? { value: exact, unit: '', exact } : formatCountParts(value);
}

/** Bytes in powers of 1024: `1.94 GiB`. */
export function formatBytesParts(bytes: Count | null): FormattedValue {
  if (bytes === null) return { value: unknownText, unit: '', exact: unknownText };
  const exact = `${formatCount(bytes)} B`;
  return scaled(approximate(bytes), 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'], exact);
}

function scaled(value: number, step: number, units: readonly string[], exact: string): FormattedValue {
  let size = Math.abs(value);
  let unit = 0;
  // A value that would round to 1,000 or 1,024 moves to the next unit.
  while (Math.round(size) >= step && unit < units.length - 1) {
    size /= step;
    unit += 1;
  }
  const text = unit === 0 ? formatNumber(Math.round(size)) : figures(size);
  return { value: value < 0 ? `−${text}` : text, unit: units[unit] ?? '', exact };
}

/** Messages per second; rates below ten keep one decimal. Pass an empty `per` if a header shows the unit. */
export function formatRateParts(perSecond: number | null, per: '/s' | '' = '/s'): FormattedValue {
  if (perSecond === null) return { value: unknownText, unit: '', exact: unknownText };
  const exact = `${formatDecimal(perSecond, 2)}/s`;
  if (perSecond < 10) return { value: perSecond === 0 ? '0' : formatDecimal(perSecond, 1), unit: per, exact };
  const reading = scaled(perSecond, 1000, ['', 'k', 'M', 'G'], exact);
  return { value: reading.value, unit: `${reading.unit}${per}`, exact };
}

/** Joins a value and its unit. */
export function joinValueAndUnit(reading: FormattedValue): string {
  return reading.unit === '' ? reading.value : `${reading.value} ${reading.unit}`;
}

/** Formats bytes as one string. */
export function formatBytes(bytes: Count | null): string {
  return joinValueAndUnit(formatBytesParts(bytes));
}

/** Formats a share from 0 to 1 as `31%`. A share above 0 never shows as 0%, and one below 1 never as 100%. */
export function formatShare(share: number | null): string {
  if (share === null) return unknownText;
  if (share > 0 && share < 0.01) return '<1%';
  if (share < 1 && share > 0.99) return '99%';
  return `${formatNumber(Math.round(share * 100))}%`;
}

/** Two units at most: `<1 ms`, `31 ms`, `4.4 s`, `14 s`, `5 min`, `3 h 20 min`, `4 d 2 h`. */
export function formatDuration(ms: DurationMs): string {
  if (ms > 0 && ms < 1) return withUnit('<1', 'ms');
  const seconds = Math.max(ms, 0) / 1000;
  if (seconds < 0.9995) return withUnit(formatDecimal(seconds * 1000, 0), 'ms');
  if (seconds < 59.5) return withUnit(formatDecimal(seconds, seconds < 9.95 ? 1 : 0), 's');
  const minutes = Math.round(seconds / 60);
  if (minutes < 60) return withUnit(formatNumber(minutes), 'min');
  const hours = Math.floor(minutes / 60);
  if (hours < 24) return pair(hours, 'h', minutes % 60, 'min');
  return pair(Math.floor(hours / 24), 'd', hours % 24, 'h');
}

function pair(large: number, largeUnit: DurationUnit, small: number, smallUnit: DurationUnit): string {
  const head = withUnit(formatNumber(large), largeUnit);
  return small === 0 ? head : `${head} ${withUnit(formatNumber(small), smallUnit)}`;
}

/** Time since a leader last saw a peer: tenths of a second below ten seconds, because milliseconds would flicker. */
export function formatLastSeen(ms: DurationMs): string {
  if (ms < 50) return withUnit(`<${formatDecimal(0.1, 1)}`, 's');
  return ms < 1000 ? withUnit(formatDecimal(ms / 1000, 1), 's') : formatDuration(ms);
}

/** Whole seconds and longer, for ages that tick once a second; less than a second is `<1 s`. */
export function formatAge(ms: DurationMs): string {
  if (ms < 1000) return withUnit('<1', 's');
  return ms < 60_000 ? withUnit(formatNumber(Math.floor(ms / 1000)), 's') : formatDuration(ms);
}
