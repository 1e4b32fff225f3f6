// @ts-check
/** The last result of each part. The file is committed, so that every clone knows what is overdue. */
import { readFileSync, writeFileSync } from 'node:fs';
import { root, run } from '../setup/run.mjs';

/** @typedef {{ result: 'passed' | 'failed', commit: string, at: string, seconds: number }} LastRun */
/** @typedef {Readonly<Record<string, LastRun>>} LastRuns by the name of the part */

const file = 'scripts/verify/results.json';
/** The manual's figures come from these runs, so writing them down does not make the runs due again. */
const figures = 'docs/reference/performance.md';
const code = ['--', '.', `:!${file}`, `:!${figures}`];

/** @returns {LastRuns} */
export function readResults() {
  return JSON.parse(readFileSync(`${root}/${file}`, 'utf8'));
}

/** @param {string} name @param {LastRun} last */
export function keepResult(name, last) {
  const all = Object.entries({ ...readResults(), [name]: last }).sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(`${root}/${file}`, `${JSON.stringify(Object.fromEntries(all), null, 2)}\n`);
}

/** The last commit that changed more than results and figures, with a `+` if there are uncommitted changes, or no git. */
export async function currentCommit() {
  const { stdout: commit } = await run('git', ['log', '-1', '--format=%H', ...code]);
  const status = await run('git', ['status', '--porcelain', ...code]);
  return `${commit.trim().slice(0, 8)}${status.code === 0 && status.stdout === '' ? '' : '+'}`;
}
