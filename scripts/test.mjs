// @ts-check
/**
 * `npm test`: sets everything up, runs the static checks, the cheap unit tests and the main journeys, and ends with
 * `N passed, N failed`. With CI=true or --full, also the other unit tests, the tests on real servers and most screens in a
 * browser. With --changed or --changed=COMMIT, only what the changes since the last commit, or since that one, can affect.
 */
import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { ensureDependencies } from './setup/dependencies.mjs';
import { root } from './setup/run.mjs';
import { describeBudget } from './test/budget.mjs';
import { changedFiles, selectFor } from './test/changed.mjs';
import { printCosts, startCpuMeter } from './test/costs.mjs';
import { slowness } from './test/machine-speed.mjs';
import { checksFor, checksOfSize, installations } from './test/preparations.mjs';
import { playwright, vitest } from './test/runners.mjs';
import { sizeVariable } from './test/sizes.mjs';
import { Tally } from './test/tally.mjs';


const full = process.env['CI'] === 'true' || process.argv.includes('--full');
const selection = await readSelection(process.argv.find((word) => /^--changed(=|$)/.test(word)));
const size = full || selection !== null ? 'full' : 'quick';
/** @type {Record<string, string>} environment variables for the tests. `GOGC` saves the servers a sixth of their CPU time. */
const env = { [sizeVariable]: size, GOGC: '400' };
const tally = new Tally();

rmSync(`${root}/test-results`, { recursive: true, force: true });
await tally.step('packages', () => ensureDependencies().then(() => undefined));
await sideBySide(installations(env, size === 'full', selection));
const budget = selection === null && { slowness: slowness(), spent: startCpuMeter() };
await sideBySide(selection ? checksFor(selection) : checksOfSize(full));

// One after the other: servers that are short of CPU hold elections that no test has asked for.
await tally.suite('unit tests', () => vitest(['unit', 'components', 'console'], env, selection?.related));
if (selection ? selection.realTests.length > 0 : full)
  await tally.suite('tests on real servers', () => vitest(['real'], env, selection?.realTests));
if (selection === null) await tally.suite('browser tests', () => playwright(env));
else if (selection.browserTests.length > 0)
  await tally.suite('browser tests', () => playwright({ ...env, [sizeVariable]: 'verify' }, selection.browserTests));

printCosts(tally.files);
if (budget) console.log(describeBudget(size, budget.spent(), budget.slowness));
console.log(`${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed === 0 ? 0 : 1;

/** One step for each core at a time. @param {import('./test/preparations.mjs').Steps} steps */
async function sideBySide(steps) {
  // The workers share one iterator.
  const waiting = Object.entries(steps).values();
  const work = async () => {
    for (const [name, step] of waiting) await tally.step(name, step);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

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
