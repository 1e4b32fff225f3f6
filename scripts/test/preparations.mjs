// @ts-check
/** What tests need installed, and the static checks. Those of a kind are independent of each other, and listed longest first. */
import { newestLine } from '../nats-server/lines.mjs';
import { prepareLines } from '../nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, productionBuild, serviceBuild } from '../setup/build.mjs';
import { ensureChromium } from '../setup/chromium.mjs';
import { run, runNpm, runPackage } from '../setup/run.mjs';
import { command, countBrowserTests } from './runners.mjs';

/** @typedef {Record<string, Parameters<import('./tally.mjs').Tally['step']>[1]>} Steps */

/** @param {string} name of an npm script @param {...string} args */
const script =
  (name, ...args) =>
  () =>
    command(runNpm(['run', '--silent', name, '--', ...args]));

/**
 * @param {Record<string, string>} env gets the variables that lead the tests to their servers and their browser
 * @param {boolean} full
 * @param {import('./changed.mjs').Selection | null} selection
 * @returns {Steps}
 */
export function installations(env, full, selection) {
  const needsBrowser = selection === null || selection.browserTests.length > 0;
  return {
    ...((needsBrowser || selection.realTests.length > 0) && {
      'nats-server': async () => void Object.assign(env, await prepareLines(full ? [newestLine] : 'any')),
    }),
    ...(needsBrowser && {
      Chromium: async () => {
        const path = await ensureChromium();
        if (path !== undefined) env['CHROMIUM_PATH'] = path;
        return path;
      },
    }),
  };
}

const all = /** @satisfies {Steps} */ ({
  lint: script('lint'),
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

/** @param {boolean} isNeeded @param {...keyof typeof all} names @returns {Steps} */
const when = (isNeeded, ...names) => (isNeeded ? Object.fromEntries(names.map((name) => [name, all[name]])) : {});

/** A plain `npm test` leaves the repository's housekeeping to the full run. @param {boolean} full @returns {Steps} */
export const checksOfSize = (full) => (full ? all : when(true, 'lint', 'builds and their sizes', 'types', 'format'));

/**
 * Only those that these changes can affect, and where a tool allows it, only on the changed files.
 * @param {import('./changed.mjs').Selection} selection
 * @returns {Steps}
 */
export function checksFor({ files, code, hasCode, browserTests }) {
  const source = code.filter((file) => file.startsWith('src/'));
  const layers = ['--config', '.dependency-cruiser.cjs', ...source];
  const noneIsFine = '--no-error-on-unmatched-pattern';
  return {
    ...when(browserTests.length > 0, 'builds and their sizes', 'number of browser tests'),
    ...when(hasCode, 'dead code', 'types'),
    ...when(source.length > 0, 'messages'),
    ...(code.length > 0 && { lint: () => command(runPackage('oxlint/bin/oxlint', [noneIsFine, ...code])) }),
    ...(source.length > 0 && {
      layers: () => command(runPackage('dependency-cruiser/bin/dependency-cruise.mjs', layers)),
    }),
    ...(files.length > 0 && { format: script('format:check', noneIsFine, ...files) }),
  };
}
