// @ts-check
/** What the benchmarks and the parts of `verify` have measured on this machine. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { cacheDirectory } from '../setup/run.mjs';

export const statistics = /** @type {const} */ (['median', 'p95', 'p99', 'max']);

/** @typedef {typeof statistics[number]} Statistic */
/** @typedef {Readonly<Partial<Record<Statistic, number>>>} Bounds upper limits, in the unit of a result */

/**
 * `isWork`: the result is the time of a computation, so the bounds are those for the reference machine of
 * `machine-speed.mjs`. Other results are amounts, ratios, or times that Conclave's own poll intervals decide.
 * @typedef {Bounds & { readonly isWork?: true }} Limit
 */

/**
 * @typedef {object} Measurement
 * @property {string} name
 * @property {'ms' | 'KiB/min' | 'KiB' | 'MiB' | 's' | 's/min' | '%' | ''} unit
 * @property {number} n how many values there were
 * @property {Limit} limit
 * @property {number} slowness of the machine in that run
 * @property {number} at Unix time in ms
 */

/** @typedef {Readonly<Measurement & Record<Statistic, number>>} BenchResult */

const file = process.env['CONCLAVE_BENCH_FILE'] ?? `${cacheDirectory}/bench/results.jsonl`;

/** @param {BenchResult} result */
export function addResult(result) {
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `${JSON.stringify(result)}\n`);
}

/** @returns {BenchResult[]} the latest result of each name */
export function latestResults() {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  /** @type {BenchResult[]} */
  const all = lines.filter((line) => line !== '').map((line) => JSON.parse(line));
  // Results of earlier versions have no date.
  return [...new Map(all.filter(({ at }) => at > 0).map((result) => [result.name, result])).values()];
}
