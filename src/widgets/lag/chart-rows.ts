import type { Sample } from '#domain/cluster/lag/sample.ts';

/** A row of chart data: each series' value from a given time on. */
export interface ChartRow {
  readonly at: number;
  readonly values: readonly (number | null)[];
}

/**
 * Converts samples to the points of step lines. A line must extend to the end of its last known step, so a step
 * followed by an unknown value gets an extra end point.
 */
export function chartRows(samples: readonly Sample[], until: number): readonly ChartRow[] {
  return samples.flatMap(({ from, to, values }, index) => {
    if (from >= until) return [];
    const end = Math.min(to, until);
    const next = samples[index + 1];
    const isLast = !next || next.from >= until;
    const ends = isLast || values.some((value, which) => value !== null && next.values[which] === null);
    return ends && end > from + 1
      ? [
          { at: from, values },
          { at: end - 1, values },
        ]
      : [{ at: from, values }];
  });
}

/** Returns a round number at or above the highest value: 10, 20, 50, 100 and so on. */
export function axisMax(maxValue: number): number {
  const wanted = Math.max(maxValue, 10);
  const unit = 10 ** Math.floor(Math.log10(wanted));
  return ([1, 2, 5, 10].find((step) => step * unit >= wanted) ?? 10) * unit;
}

/**
 * Positions labels without overlap: each as close as possible to its target and at least `apart` px from the others.
 */
export function spread(wanted: readonly number[], apart: number, lowest: number): readonly number[] {
  const order = wanted.map((_, index) => index).sort((a, b) => (wanted[a] ?? 0) - (wanted[b] ?? 0));
  const places = [...wanted];
  let least = Number.NEGATIVE_INFINITY;
  for (const index of order) {
    places[index] = Math.max(places[index] ?? 0, least);
    least = (places[index] ?? 0) + apart;
  }
  // Labels pushed past the bottom push the others back up.
  let maxValue = lowest;
  for (const index of order.toReversed()) {
    places[index] = Math.min(places[index] ?? 0, maxValue);
    maxValue = (places[index] ?? 0) - apart;
  }
  return places;
}
