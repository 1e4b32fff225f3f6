// @ts-check
/** The static checks, and the set-up that tests need. All are independent of each other, and listed longest first. */
import { newestLine } from '../nats-server/lines.mjs';
import { prepareLines } from '../nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, productionBuild, serviceBuild } from '../setup/build.mjs';
import { ensureChromium } from '../setup/chromium.mjs';
import { npm, run, runPackage } from '../setup/run.mjs';
import { command, countBrowserTests } from './runners.mjs';

/** @typedef {Record<string, Parameters<import('./tally.mjs').Tally['step']>[1]>} Steps */

/** @param {string} name of an npm script @param {...string} args */
const script =
  (name, ...args) =>
  () =>
    command(run(npm, ['run', '--silent', name, '--', ...args]));

/**
 * @param {Record<string, string>} env gets the variables that lead the tests to their servers and their browser
 * @param {boolean} full
 */
export function allPreparations(env, full) {
  return /** @satisfies {Steps} */ ({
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
  });
}

/**
 * Only those that these changes can affect, and where a tool allows it, only on the changed files.
 * @param {Record<string, string>} env
 * @param {import('./changed.mjs').Selection} selection
 * @returns {Steps}
 */
export function preparationsFor(env, { files, code, hasCode, realTests, browserTests }) {
  const all = allPreparations(env, true);
  const source = code.filter((file) => file.startsWith('src/'));
  const layers = ['--config', '.dependency-cruiser.cjs', ...source];
  const noneIsFine = '--no-error-on-unmatched-pattern';
  /** @param {boolean} isNeeded @param {...keyof typeof all} names */
  const when = (isNeeded, ...names) => (isNeeded ? Object.fromEntries(names.map((name) => [name, all[name]])) : {});
  return {
    ...when(realTests.length + browserTests.length > 0, 'nats-server'),
    ...when(browserTests.length > 0, 'Chromium', 'builds and their sizes', 'number of browser tests'),
    ...when(hasCode, 'dead code', 'types'),
    ...when(source.length > 0, 'messages'),
    ...(code.length > 0 && { lint: () => command(runPackage('oxlint/bin/oxlint', [noneIsFine, ...code])) }),
    ...(source.length > 0 && {
      layers: () => command(runPackage('dependency-cruiser/bin/dependency-cruise.mjs', layers)),
    }),
    ...(files.length > 0 && { format: script('format:check', noneIsFine, ...files) }),
  };
}
