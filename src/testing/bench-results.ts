import { addResult, type BenchResult, type Bounds, type Limit } from '#scripts/performance/results.ts';
import { describeResult, verdictOf } from '#scripts/performance/verdict.ts';
import { slowness } from '#scripts/test/machine-speed.ts';

export type { Limit };

/** The limit for the time of a computation on the reference machine. It is judged as a ratio to the machine's speed. */
export const forWork = (bounds: Bounds): Limit => ({ ...bounds, isWork: true });

/** Keeps a result for the manual's tables. `npm run bench` fails if a result of its own run exceeds its limit. */
export function report(name: string, unit: BenchResult['unit'], values: readonly number[], limit: Limit = {}) {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (share: number) => sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)] ?? NaN;
  const figures = { n: values.length, median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
  const result: BenchResult = { name, unit, ...figures, limit, slowness: slowness(), at: Date.now() };
  addResult(result);
  return result;
}

/** For a check to assert on: the result in words if it exceeds its limit, unless it is a known miss that is no worse. */
export const excessOf = (result: BenchResult) => (verdictOf(result) === 'over' ? describeResult(result) : null);
