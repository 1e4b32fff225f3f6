/** What `npm run bench` has measured on this machine. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { cacheDirectory } from '#scripts/setup/run.ts';

export const statistics = ['median', 'p95', 'p99', 'max'] as const;

type Unit = 'ms' | 's' | 's/min' | 'KiB' | 'KiB/min' | 'MiB' | '';

export interface BenchResult extends Record<(typeof statistics)[number], number> {
  name: string;
  unit: Unit;
  /** How many values there were. */
  n: number;
  /** Of the median. */
  limit: number | undefined;
  /** Unix time in ms. */
  at: number;
}

const file = `${cacheDirectory}/bench/results.jsonl`;

/** For a measure that is only reported. */
export const report = (name: string, unit: Unit, values: readonly number[]): BenchResult => add(name, unit, values);

/** For ratios to a reference in the same run. `npm run bench` fails if their median exceeds the limit. */
export const reportRatio = (name: string, ratios: readonly number[], limit?: number): BenchResult =>
  add(name, '', ratios, limit);

function add(name: string, unit: Unit, values: readonly number[], limit?: number): BenchResult {
  if (values.length === 0 || !values.every(Number.isFinite)) throw new Error(`"${name}" was not measured.`);
  const at = (share: number) => percentile(values, share);
  const figures = { median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
  const result = { name, unit, n: values.length, ...figures, limit, at: Date.now() };
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${JSON.stringify(result)}\n`);
  return result;
}

export const percentile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.ceil(share * values.length) - 1] ?? NaN;

/** @returns the latest result of each name */
export function latestResults(): BenchResult[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').filter(Boolean) : [];
  const all = lines.map((line) => JSON.parse(line) as BenchResult);
  return [...new Map(all.map((result) => [result.name, result])).values()];
}

/** Three digits, which is more than two runs have in common. */
export function formatted(value: number, unit: Unit): string {
  if (unit === 'KiB' && value >= 1024) return formatted(value / 1024, 'MiB');
  if (unit === 'ms' && value >= 1000) return formatted(value / 1000, 's');
  return `${value.toLocaleString('en', { maximumSignificantDigits: 3 })} ${unit}`.trim();
}
