// @ts-check
/**
 * `npm test`: sets everything up, runs the static checks, the unit tests and the main journeys, and ends with
 * `N passed, N failed`. With CI=true or --full, also the tests on real servers and every screen in a browser.
 */
import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { newestLine } from './nats-server/lines.mjs';
import { prepareLines } from './nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, productionBuild, serviceBuild } from './setup/build.mjs';
import { ensureChromium } from './setup/chromium.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { npm, root, run } from './setup/run.mjs';
import { printCosts } from './test/costs.mjs';
import { command, countBrowserTests, playwright, vitest } from './test/runners.mjs';
import { sizeVariable } from './test/sizes.mjs';
import { Tally } from './test/tally.mjs';

requireNode();

const full = process.env['CI'] === 'true' || process.argv.includes('--full');
/** @type {Record<string, string>} environment variables for the tests */
const env = { [sizeVariable]: full ? 'full' : 'quick' };
const tally = new Tally();

/** @param {string} name of an npm script */
const script = (name) => () => command(run(npm, ['run', '--silent', name]));

/** @type {Record<string, Parameters<Tally['step']>[1]>} independent of each other; the longest first */
const preparations = {
  'nats-server': async () => void Object.assign(env, await prepareLines(full ? [newestLine] : 'any')),
  lint: script('lint'),
  Chromium: async () => {
    const path = await ensureChromium();
    if (path !== undefined) env['CHROMIUM_PATH'] = path;
    return path;
  },
  'builds and their sizes': async () => {
    for (const build of [productionBuild, demoBuild, serviceBuild]) await ensureBuild(build);
    await command(run(process.execPath, ['scripts/check-bundle.mjs']));
  },
  'dead code': script('dead-code'),
  types: script('types'),
  'number of browser tests': countBrowserTests,
  messages: () => command(run(process.execPath, ['scripts/check-messages.mjs'])),
  format: script('format:check'),
};

rmSync(`${root}/test-results`, { recursive: true, force: true });
await tally.step('packages', () => ensureDependencies().then(() => undefined));
// One step for each core at a time: the workers share one iterator.
const waiting = Object.entries(preparations).values();
const work = async () => {
  for (const [name, step] of waiting) await tally.step(name, step);
};
await Promise.all(Array.from({ length: availableParallelism() }, work));

// One after the other: servers that are short of CPU hold elections that no test has asked for.
await tally.suite('unit tests', () => vitest(['unit', 'components', 'console'], env));
if (full) await tally.suite('tests on real servers', () => vitest(['real'], env));
await tally.suite('browser tests', () => playwright(env));

printCosts(tally.files);
console.log(`${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed === 0 ? 0 : 1;
