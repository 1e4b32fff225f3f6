// @ts-check
/** What a cell of a table in the manual can show of the results. */
import { boundsOf } from './verdict.mjs';

/** @typedef {import('./results.mjs').BenchResult} BenchResult */
/** @typedef {string | RegExp} Name of one result, or a pattern for several */
/** @typedef {{ name: Name, show: (results: readonly [BenchResult, ...BenchResult[]]) => string }} Lookup */
/** @typedef {string | Lookup | readonly Lookup[]} Cell a list is joined with commas */
/** @typedef {Readonly<Record<string, readonly (readonly Cell[])[]>>} Tables by name; the first row of each is its head */

/**
 * The highest value among the results of this name. It is bold if it exceeds its limit.
 * @param {Name} name
 * @param {import('./results.mjs').Statistic} [statistic]
 * @returns {Lookup}
 */
export const figure = (name, statistic = 'median') => ({
  name,
  show(results) {
    const highest = results.reduce((one, other) => (other[statistic] > one[statistic] ? other : one));
    const text = amount(highest[statistic], highest.unit);
    const isOver = boundsOf(highest).some((own) => own.statistic === statistic && highest[statistic] > own.bound);
    return isOver ? `**${text}**` : text;
  },
});

/** As it applied on the machine that measured. @param {Name} name @returns {Lookup} */
export const limit = (name) => ({
  name,
  show([result]) {
    const which = (/** @type {string} */ statistic) => (result.n > 1 ? `${statistic} ` : '');
    return boundsOf(result)
      .map(({ statistic, bound }) => `${which(statistic)}${amount(bound, result.unit)}`)
      .join(', ');
  },
});

export const summaryHead = ['Measurement', 'Median', 'p95', 'Max', 'Limit'];

/** A row below `summaryHead`, with the worst of the results in each column. @param {string} label @param {Name} name @returns {Cell[]} */
export const worst = (label, name) => [label, figure(name), figure(name, 'p95'), figure(name, 'max'), limit(name)];

/** The same for one result, with the number of its values. @param {string} label @param {Name} name @returns {Cell[]} */
export const summary = (label, name) => [
  { name, show: ([{ n }]) => `${label} (n = ${n})` },
  ...worst(label, name).slice(1),
];

/** About three digits, which is more than two runs have in common. @param {number} value @param {BenchResult['unit']} unit @returns {string} */
function amount(value, unit) {
  if (unit === 'KiB' && value >= 1024) return amount(value / 1024, 'MiB');
  if (unit === 'ms' && value >= 1000) return amount(value / 1000, 's');
  const decimals = value >= 100 ? 0 : value < 10 && unit === 's' ? 2 : 1;
  const number = value > 0 && value < 0.05 ? '<0.1' : value.toLocaleString('en', { maximumFractionDigits: decimals });
  return `${number} ${unit}`.trim();
}
