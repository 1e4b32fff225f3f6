// @ts-check
import { knownMisses } from './known-misses.mjs';
import { statistics } from './results.mjs';

/** @typedef {import('./results.mjs').BenchResult} BenchResult */
/** @typedef {'within' | 'known miss' | 'over'} Verdict */

/**
 * A known miss is over its limit, but no further than is listed.
 * @param {BenchResult} result
 * @param {typeof knownMisses} [misses]
 * @returns {Verdict}
 */
export function verdictOf(result, misses = knownMisses) {
  if (keeps(result, result.limit)) return 'within';
  const miss = misses[result.name];
  return miss !== undefined && keeps(result, { ...result.limit, ...miss.upTo }) ? 'known miss' : 'over';
}

/**
 * The bounds of a limit on the machine that measured a result.
 * @param {BenchResult} result
 * @param {import('./results.mjs').Limit} [limit]
 */
export function boundsOf(result, limit = result.limit) {
  const factor = limit.isWork ? result.slowness : 1;
  return statistics.flatMap((statistic) => {
    const bound = limit[statistic];
    return bound === undefined ? [] : [{ statistic, bound: bound * factor }];
  });
}

/** A result without values keeps no bound. @param {BenchResult} result @param {import('./results.mjs').Limit} limit */
function keeps(result, limit) {
  return boundsOf(result, limit).every(({ statistic, bound }) => result.n > 0 && result[statistic] <= bound);
}

/** One line of the table that `npm run bench` prints. @param {BenchResult} result */
export function describeResult(result) {
  const remarks = { within: '', 'known miss': 'known miss', over: 'OVER ITS LIMIT' };
  return [
    result.name.padEnd(60),
    String(result.n).padStart(8),
    ...statistics.map((statistic) => (result.n > 0 ? result[statistic].toFixed(1) : 'none').padStart(8)),
    result.unit,
    ...boundsOf(result).map(({ statistic, bound }) => `${statistic} <= ${Number(bound.toFixed(1))}`),
    remarks[verdictOf(result)],
  ]
    .join(' ')
    .trimEnd();
}
