// @ts-check
/**
 * The last result of each part. The file is committed, so that every clone knows what is due. A result names the
 * contents that it is for, and no commit, so it can be committed together with them or with any later change.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { root } from '../setup/run.mjs';

/** @typedef {{ result: 'passed' | 'failed', at: string, seconds: number } & Partial<import('./inputs.mjs').Fingerprints>} LastRun */
/** @typedef {Readonly<Record<string, LastRun>>} LastRuns by the name of the part */

const file = 'scripts/verify/results.json';

/** @returns {LastRuns} */
export function readResults() {
  return JSON.parse(readFileSync(`${root}/${file}`, 'utf8'));
}

/** @param {string} name @param {LastRun} last */
export function keepResult(name, last) {
  const all = Object.entries({ ...readResults(), [name]: last }).sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(`${root}/${file}`, `${JSON.stringify(Object.fromEntries(all), null, 2)}\n`);
}
