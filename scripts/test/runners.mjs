// @ts-check
import { runPackage } from '../setup/run.mjs';
import { newReport, reportVariable } from './report.mjs';

/**
 * @param {Promise<{ code: number, output: string }>} running
 * @returns {Promise<void>} rejects with the output of a command that failed
 */
export async function command(running) {
  const { code, output } = await running;
  if (code !== 0) throw new Error(output.trim());
}

/**
 * @param {readonly ('unit' | 'components' | 'real')[]} projects of `vitest.config.ts`
 * @param {Record<string, string>} env
 */
export async function vitest(projects, env) {
  const report = newReport(`${projects.join('-')}-files`);
  const { code, output } = await runPackage(
    'vitest/vitest.mjs',
    [
      'run',
      ...projects.map((project) => `--project=${project}`),
      '--reporter=default',
      '--reporter=./scripts/test/vitest-reporter.mjs',
    ],
    { env: { ...env, [reportVariable]: report } },
  );
  return { code, report, output: failuresIn(output) };
}

/**
 * @param {readonly string[]} projects of `playwright.config.ts`
 * @param {Record<string, string>} env
 */
export async function playwright(projects, env) {
  const report = newReport(`${projects.join('-')}-files`);
  const { code, output } = await runPackage(
    '@playwright/test/cli.js',
    [
      'test',
      ...projects.map((project) => `--project=${project}`),
      '--reporter=list,./scripts/test/playwright-reporter.mjs',
      // Each run empties its output folder first, so separate folders preserve the previous run's failure artifacts.
      `--output=test-results/${projects.join('-')}`,
    ],
    { env: { ...env, [reportVariable]: report }, onLine: (line) => console.log(line) },
  );
  return { code, report, output };
}

/**
 * The failure details at the end of the output, without the thousands of lines about passing tests.
 * @param {string} output
 */
function failuresIn(output) {
  const at = output.search(/⎯+.*(Failed Suites|Failed Tests|Unhandled Error)/);
  return at < 0 ? output : output.slice(at);
}
