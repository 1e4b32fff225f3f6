/**
 * Machines differ threefold in speed, so the time of a computation is judged as a ratio: to the time that the same machine
 * needs, in the same run, to sort a million numbers.
 */
import { execFileSync } from 'node:child_process';

/** Limits and budgets are stated for a machine that sorts them in this time (ms). */
export const referenceSortingMs = 400;

/** A runner measures before it starts any test, and its tests inherit the result. */
const variable = 'CONCLAVE_SLOWNESS';

const sorting = `
  const numbers = Array.from({ length: 1_000_000 }, (_, index) => (index * 7_919) % 1_000_003);
  const from = performance.now();
  numbers.sort((a, b) => a - b);
  process.stdout.write(String(performance.now() - from));`;

/** In a new process, because compiled code and a grown heap would shorten it by a third. */
const timeToSort = () => Number(execFileSync(process.execPath, ['--eval', sorting], { encoding: 'utf8' }));

/** @returns how many times as long as the reference machine this one takes for the same work */
export function slowness(): number {
  if (process.env[variable] === undefined) {
    const [, median = NaN] = [timeToSort(), timeToSort(), timeToSort()].sort((a, b) => a - b);
    process.env[variable] = String(median / referenceSortingMs);
  }
  return Number(process.env[variable]);
}
