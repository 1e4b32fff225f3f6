/** What the benchmarks and the parts of `verify` have measured on this machine. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { cacheDirectory } from '#scripts/setup/run.ts';

export const statistics = ['median', 'p95', 'p99', 'max'] as const;

export type Statistic = (typeof statistics)[number];
/** Upper limits, in the unit of a result. */
export type Bounds = Readonly<Partial<Record<Statistic, number>>>;

/**
 * `isWork`: the result is the time of a computation, so the bounds are those for the reference machine of
 * `machine-speed.ts`. Other results are amounts, ratios, or times that Conclave's own poll intervals decide.
 */
export type Limit = Bounds & { readonly isWork?: true };

export interface Measurement {
  name: string;
  unit: 'ms' | 'KiB/min' | 'KiB' | 'MiB' | 's' | 's/min' | '%' | '';
  /** How many values there were. */
  n: number;
  limit: Limit;
  /** Of the machine in that run. */
  slowness: number;
  /** Unix time in ms. */
  at: number;
}

export type BenchResult = Readonly<Measurement & Record<Statistic, number>>;

const file = process.env['CONCLAVE_BENCH_FILE'] ?? `${cacheDirectory}/bench/results.jsonl`;

export function addResult(result: BenchResult) {
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${JSON.stringify(result)}\n`);
}

/** @returns the latest result of each name */
export function latestResults(): BenchResult[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const all: BenchResult[] = lines.filter((line) => line !== '').map((line) => JSON.parse(line));
  // Results of earlier versions have no date.
  return [...new Map(all.filter(({ at }) => at > 0).map((result) => [result.name, result])).values()];
}
