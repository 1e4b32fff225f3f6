// @ts-check
/** The kinds of tests that a part of `verify` can run, each with what such a part usually needs. */
import { readFileSync } from 'node:fs';
import { root } from '../setup/run.mjs';

/**
 * @typedef {object} Run
 * @property {'vitest' | 'playwright'} runner
 * @property {readonly string[]} args for the runner
 * @property {(file: string) => boolean} isOwnTest whether the runner takes this file
 * @property {readonly import('./needs.mjs').Need[]} needs
 * @property {import('./schedule.mjs').Load} load decides what may run beside it
 * @property {Record<string, string>} [env]
 */

/** @param {string} file @param {string} text */
export const mentions = (file, text) => readFileSync(`${root}/${file}`, 'utf8').includes(text);

/**
 * Both runners take a file if its path contains any of their arguments, or if all of those are options.
 * @param {RegExp} kind
 * @param {readonly string[]} args
 * @returns {Run['isOwnTest']}
 */
export function filtered(kind, args) {
  const filters = args.filter((arg) => !arg.startsWith('-'));
  return (file) => kind.test(file) && (filters.length === 0 || filters.some((filter) => file.includes(filter)));
}

/** @param {...string} files @returns {Run} */
export const units = (...files) => ({
  runner: 'vitest',
  args: ['--project=unit', ...files],
  isOwnTest: filtered(/\.test\./, files),
  needs: [],
  load: 'busy',
});

/** @param {string} project of `vitest.config.ts` @param {...string} files @returns {Run} */
export const onServers = (project, ...files) => ({
  runner: 'vitest',
  args: [`--project=${project}`, ...files],
  isOwnTest: filtered(new RegExp(`\\.${project.replace('-*', '')}(\\.test)?\\.(ts|mjs)$`), files),
  needs: ['every server'],
  load: 'waiting',
});

/** @param {...string} files in `e2e/checks` @returns {Run} */
export const checks = (...files) => ({
  runner: 'playwright',
  args: ['--config=e2e/checks/playwright.config.ts', ...files],
  isOwnTest: filtered(/^e2e\/checks\/.*\.check\.ts$/, files),
  needs: ['newest server', 'browser'],
  load: 'waiting',
});

/** @param {'page' | 'service'} mode @param {string} filter by tags @returns {Run} */
export const browserTests = (mode, filter) => ({
  runner: 'playwright',
  args: [filter],
  isOwnTest: (file) => file.endsWith('.e2e.ts') && mentions(file, /^--grep=(.+)/.exec(filter)?.[1] ?? ''),
  needs: ['newest server', 'browser'],
  load: 'suite',
  env: { CONCLAVE_MODE: mode },
});
