import { appendFileSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';

/** Upper limits in the result's unit. `npm run bench` fails if one is exceeded. */
type Limit = Readonly<Partial<Record<'median' | 'p95' | 'p99' | 'max', number>>>;

/** One line of the table that `npm run bench` prints. */
export interface BenchResult {
  readonly name: string;
  readonly unit: 'ms' | 'KiB/min' | 'KiB' | 'MiB' | 's' | 's/min' | '%';
  readonly n: number;
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
  readonly limit: Limit;
}

/** Appends a result to the configured results file as a JSON line. */
export function report(name: string, unit: BenchResult['unit'], values: readonly number[], limit: Limit = {}) {
  const file = process.env['CONCLAVE_BENCH_FILE'] ?? '.cache/bench/results.jsonl';
  mkdirSync(dirname(file), { recursive: true });
  const sorted = [...values].sort((a, b) => a - b);
  const at = (share: number) => sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)] ?? NaN;
  const [median, p95, p99, max] = [at(0.5), at(0.95), at(0.99), at(1)];
  const result: BenchResult = { name, unit, n: values.length, median, p95, p99, max, limit };
  appendFileSync(file, `${JSON.stringify(result)}\n`);
}
