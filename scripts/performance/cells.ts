/** What a cell of a table in the manual can show of the results. */
import type { BenchResult, Statistic } from './results.ts';
import { boundsOf } from './verdict.ts';

/** Of one result, or a pattern for several. */
export type Name = string | RegExp;
export interface Lookup {
  name: Name;
  show: (results: readonly [BenchResult, ...BenchResult[]]) => string;
}
/** A list is joined with commas. */
export type Cell = string | Lookup | readonly Lookup[];
/** By name; the first row of each is its head. */
export type Tables = Readonly<Record<string, readonly (readonly Cell[])[]>>;

/** The highest value among the results of this name. It is bold if it exceeds its limit. */
export const figure = (name: Name, statistic: Statistic = 'median'): Lookup => ({
  name,
  show(results) {
    const highest = results.reduce((one, other) => (other[statistic] > one[statistic] ? other : one));
    const text = amount(highest[statistic], highest.unit);
    const isOver = boundsOf(highest).some((own) => own.statistic === statistic && highest[statistic] > own.bound);
    return isOver ? `**${text}**` : text;
  },
});

/** As it applied on the machine that measured. */
export const limit = (name: Name): Lookup => ({
  name,
  show([result]) {
    const which = (statistic: string) => (result.n > 1 ? `${statistic} ` : '');
    return boundsOf(result)
      .map(({ statistic, bound }) => `${which(statistic)}${amount(bound, result.unit)}`)
      .join(', ');
  },
});

export const summaryHead = ['Measurement', 'Median', 'p95', 'Max', 'Limit'];

/** A row below `summaryHead`, with the worst of the results in each column. */
export const worst = (label: string, name: Name): Cell[] => [
  label,
  figure(name),
  figure(name, 'p95'),
  figure(name, 'max'),
  limit(name),
];

/** The same for one result, with the number of its values. */
export const summary = (label: string, name: Name): Cell[] => [
  { name, show: ([{ n }]) => `${label} (n = ${n})` },
  ...worst(label, name).slice(1),
];

/** About three digits, which is more than two runs have in common. */
function amount(value: number, unit: BenchResult['unit']): string {
  if (unit === 'KiB' && value >= 1024) return amount(value / 1024, 'MiB');
  if (unit === 'ms' && value >= 1000) return amount(value / 1000, 's');
  const decimals = value >= 100 ? 0 : value < 10 && unit === 's' ? 2 : 1;
  const number = value > 0 && value < 0.05 ? '<0.1' : value.toLocaleString('en', { maximumFractionDigits: decimals });
  return `${number} ${unit}`.trim();
}
