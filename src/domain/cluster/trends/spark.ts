import type { TrendValues } from './trend.ts';

/*
 * A spark is the shape of a sparkline as text, one character per point, because a list has tens of thousands of them
 * and a string is the cheapest thing to send and compare. Heights are relative to the highest point.
 */

const lowest = '0'.charCodeAt(0);
const levels = 63;
const unknown = ' '.charCodeAt(0);

/** As many points as a sparkline has room for. */
export const maxSparkPoints = 60;

/** Neighbouring points are merged to their mean if there are too many. */
export function encodeSpark(values: TrendValues): string {
  const points = thinned(values);
  const top = points.reduce<number>((peak, value) => Math.max(peak, value ?? 0), 0);
  const levelOf = (value: number) => (value <= 0 ? 0 : Math.max(1, Math.round((value / top) * levels)));
  return String.fromCharCode(...points.map((value) => (value === null ? unknown : lowest + levelOf(value))));
}

/** Heights from 0 to 1. */
export function decodeSpark(spark: string): TrendValues {
  return Array.from(spark, (point) => {
    const code = point.charCodeAt(0);
    return code === unknown ? null : (code - lowest) / levels;
  });
}

function thinned(values: TrendValues): TrendValues {
  const size = Math.ceil(values.length / maxSparkPoints);
  if (size <= 1) return values;
  return Array.from({ length: Math.ceil(values.length / size) }, (_, index) => {
    const known = values.slice(index * size, (index + 1) * size).filter((value) => value !== null);
    return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0) / known.length;
  });
}

/** From the first known point to the last, as a share of the highest. `null`: nothing is known. */
export function riseOf(spark: string): number | null {
  const known = spark.trim();
  return known === '' ? null : (known.charCodeAt(known.length - 1) - known.charCodeAt(0)) / levels;
}
