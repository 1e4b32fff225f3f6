// @ts-check
/** What `npm test -- --changed` runs for a list of changed files. */
import { existsSync, readFileSync } from 'node:fs';
import { listFiles } from '../setup/checkout.mjs';
import { root, run } from '../setup/run.mjs';

const isCode = (/** @type {string} */ file) => /\.(tsx?|[cm]?js)$/.test(file);
const isSettings = (/** @type {string} */ file) => !file.includes('/') && /\.(json|ts|cjs)$/.test(file);

/** They read all source files instead of importing them. */
const testsOfSource = ['scripts/docs.test.mjs', 'scripts/names.test.mjs', 'scripts/verify/guards.test.mjs'];

/**
 * @param {string} since a commit
 * @returns {Promise<string[]>} the files that differ from it, including new and deleted ones
 */
export async function changedFiles(since) {
  const tracked = await run('git', ['diff', '--name-only', '--no-renames', '-z', since, '--']);
  if (tracked.code !== 0) throw new Error(`git cannot compare the checkout with "${since}": ${tracked.output.trim()}`);
  const untracked = await run('git', ['ls-files', '--others', '--exclude-standard', '-z']);
  return `${tracked.stdout}${untracked.stdout}`.split('\0').filter((file) => file !== '');
}

/**
 * @param {readonly string[]} changed
 * @returns {Selection | null} `null` if the settings of the tools have changed, which can affect everything
 */
export function selectFor(changed) {
  if (changed.some(isSettings)) return null;
  const present = changed.filter((file) => existsSync(`${root}/${file}`));
  const code = present.filter(isCode);
  return {
    files: present,
    code,
    hasCode: changed.some(isCode),
    related: [...present, ...testsOfSource, ...(changed.every(isCode) ? [] : testsThatReadFiles())],
    realTests: code.filter((file) => /(?<!\.verify)\.real\.test\./.test(file)),
    browserTests: code.filter((file) => /^e2e\/(pages\/)?[^/]+\.e2e\.ts$/.test(file)),
  };
}

/**
 * @typedef {object} Selection
 * @property {readonly string[]} files the changed files that still exist
 * @property {readonly string[]} code those of them that are programs
 * @property {boolean} hasCode also if a program was only deleted
 * @property {readonly string[]} related a unit test runs if it is one of these, or imports one
 * @property {readonly string[]} realTests
 * @property {readonly string[]} browserTests
 */

/** No import leads to the manual, an example or a stylesheet. */
function testsThatReadFiles() {
  const reads = (/** @type {string} */ file) => readFileSync(`${root}/${file}`, 'utf8').includes("from 'node:fs");
  return ['src', 'scripts']
    .flatMap(listFiles)
    .filter((file) => /\.test\.\w+$|^src\/testing\/[^/]+\.ts$/.test(file) && reads(file));
}
