import { knownMisses } from './known-misses.ts';
import { statistics, type BenchResult, type Limit } from './results.ts';

export type Verdict = 'within' | 'known miss' | 'over';

/** A known miss is over its limit, but no further than is listed. */
export function verdictOf(result: BenchResult, misses: typeof knownMisses = knownMisses): Verdict {
  if (keeps(result, result.limit)) return 'within';
  const miss = misses[result.name];
  return miss !== undefined && keeps(result, { ...result.limit, ...miss.upTo }) ? 'known miss' : 'over';
}

/** The bounds of a limit on the machine that measured a result. */
export function boundsOf(result: BenchResult, limit: Limit = result.limit) {
  const factor = limit.isWork ? result.slowness : 1;
  return statistics.flatMap((statistic) => {
    const bound = limit[statistic];
    return bound === undefined ? [] : [{ statistic, bound: bound * factor }];
  });
}

/** A result without values keeps no bound. */
function keeps(result: BenchResult, limit: Limit) {
  return boundsOf(result, limit).every(({ statistic, bound }) => result.n > 0 && result[statistic] <= bound);
}

/** One line of the table that `npm run bench` prints. */
export function describeResult(result: BenchResult) {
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
