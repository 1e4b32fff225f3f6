import { add, approximate, compare, subtract, type Count } from '#domain/base/count.ts';
import type { SequenceRange } from './messages.ts';

/** The number of ranges listed individually. */
export const rangesShown = 100;
/** The number of bins in the chart. */
export const binCount = 200;
/** The most deleted messages to request individually: a reply of about 4 MB. */
export const maxDeletedListed = 500_000;

/** Groups an ascending list of sequences into contiguous ranges. */
export function rangesOf(deleted: readonly Count[]): readonly SequenceRange[] {
  const ranges: { from: Count; to: Count }[] = [];
  for (const seq of deleted) {
    const last = ranges.at(-1);
    if (last !== undefined && compare(add(last.to, 1), seq) === 0) last.to = seq;
    else ranges.push({ from: seq, to: seq });
  }
  return ranges;
}

/** The number of messages in a range. */
export function lengthOf({ from, to }: SequenceRange): Count {
  return add(subtract(to, from), 1);
}

/** The longest ranges, in sequence order. */
export function longestRanges(ranges: readonly SequenceRange[], maxRanges: number): readonly SequenceRange[] {
  if (ranges.length <= maxRanges) return ranges;
  const kept = new Set([...ranges].sort((a, b) => compare(lengthOf(b), lengthOf(a))).slice(0, maxRanges));
  return ranges.filter((range) => kept.has(range));
}

/** Splits `first` to `last` into equal bins, and returns the share of each that the ranges cover (0 to 1). */
export function binsOf(ranges: readonly SequenceRange[], first: Count, last: Count): readonly number[] {
  const bins = new Array<number>(binCount).fill(0);
  const span = approximate(subtract(last, first)) + 1;
  if (span <= 0) return bins;
  const perBin = span / binCount;
  for (const { from, to } of ranges) {
    const start = approximate(subtract(from, first));
    const end = approximate(subtract(to, first)) + 1;
    const firstBin = Math.max(0, Math.floor(start / perBin));
    const lastBin = Math.min(binCount - 1, Math.ceil(end / perBin) - 1);
    for (let bin = firstBin; bin <= lastBin; bin += 1) {
      const covered = Math.min(end, (bin + 1) * perBin) - Math.max(start, bin * perBin);
      bins[bin] = Math.min(1, (bins[bin] ?? 0) + Math.max(0, covered) / perBin);
    }
  }
  return bins;
}
