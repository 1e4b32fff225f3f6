// @ts-check
/**
 * `npm test`: sets everything up, runs the static checks, the unit tests and the main journeys, and ends with
 * `N passed, N failed`. With CI=true or --full, also the tests on real servers and every screen in a browser. With
 * --changed or --changed=COMMIT, only what the changes since the last commit, or since that one, can affect.
 */
import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { root } from './setup/run.mjs';
import { changedFiles, selectFor } from './test/changed.mjs';
import { printCosts } from './test/costs.mjs';
import { allPreparations, preparationsFor } from './test/preparations.mjs';
import { playwright, vitest } from './test/runners.mjs';
import { sizeVariable } from './test/sizes.mjs';
import { Tally } from './test/tally.mjs';

requireNode();

const full = process.env['CI'] === 'true' || process.argv.includes('--full');
const selection = await readSelection(process.argv.find((word) => /^--changed(=|$)/.test(word)));
/** @type {Record<string, string>} environment variables for the tests */
const env = { [sizeVariable]: full ? 'full' : 'quick' };
const tally = new Tally();

rmSync(`${root}/test-results`, { recursive: true, force: true });
await tally.step('packages', () => ensureDependencies().then(() => undefined));
// One step for each core at a time: the workers share one iterator.
const waiting = Object.entries(selection ? preparationsFor(env, selection) : allPreparations(env, full)).values();
const work = async () => {
  for (const [name, step] of waiting) await tally.step(name, step);
};
await Promise.all(Array.from({ length: availableParallelism() }, work));

// One after the other: servers that are short of CPU hold elections that no test has asked for.
await tally.suite('unit tests', () => vitest(['unit', 'components', 'console'], env, selection?.related));
if (selection ? selection.realTests.length > 0 : full)
  await tally.suite('tests on real servers', () => vitest(['real'], env, selection?.realTests));
if (selection === null) await tally.suite('browser tests', () => playwright(env));
else if (selection.browserTests.length > 0)
  await tally.suite('browser tests', () => playwright({ ...env, [sizeVariable]: 'verify' }, selection.browserTests));

printCosts(tally.files);
console.log(`${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed === 0 ? 0 : 1;

/** @param {string | undefined} option @returns {Promise<import('./test/changed.mjs').Selection | null>} `null`: everything */
async function readSelection(option) {
  if (option === undefined) return null;
  const since = option.split('=')[1] ?? 'HEAD';
  const changed = await changedFiles(since).catch((/** @type {Error} */ error) => {
    console.error(error.message);
    process.exit(2);
  });
  if (changed.length === 0) {
    console.log(`Nothing has changed since ${since}. To test earlier commits as well, use --changed=COMMIT.`);
    process.exit(0);
  }
  const chosen = selectFor(changed);
  console.log(
    chosen ? `Changed files: ${changed.length}` : 'The settings of the tools have changed, so everything runs.',
  );
  return chosen;
}
