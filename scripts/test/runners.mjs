// @ts-check
import { runPackage } from '../setup/run.mjs';
import { newReport, reportVariable } from './report.mjs';
import { browserTests, sizeVariable } from './sizes.mjs';

/**
 * @param {Promise<{ code: number, output: string }>} running
 * @returns {Promise<void>} rejects with the output of a command that failed
 */
export async function command(running) {
  const { code, output } = await running;
  if (code !== 0) throw new Error(output.trim());
}

/**
 * @param {readonly ('unit' | 'components' | 'console' | 'real')[]} projects of `vitest.config.ts`
 * @param {Record<string, string>} env
 * @param {readonly string[]} [related] limits the run to the tests that are among these files or import one
 */
export async function vitest(projects, env, related) {
  const report = newReport(`${projects.join('-')}-files`);
  const { code, output } = await runPackage(
    'vitest/vitest.mjs',
    [
      ...(related === undefined ? ['run'] : ['related', '--run', ...related]),
      ...projects.map((project) => `--project=${project}`),
      '--reporter=default',
      '--reporter=./scripts/test/vitest-reporter.mjs',
    ],
    { env: { ...env, [reportVariable]: report } },
  );
  return { code, report, output: failuresIn(output) };
}

/** @param {Record<string, string>} env @param {readonly string[]} [files] */
export async function playwright(env, files = []) {
  const report = newReport('browser-files');
  const { code } = await runPackage(
    '@playwright/test/cli.js',
    ['test', '--reporter=list,./scripts/test/playwright-reporter.mjs', '--output=test-results/browser', ...files],
    { env: { ...env, [reportVariable]: report }, onLine: (line) => console.log(line) },
  );
  return { code, report, output: 'Traces, screenshots and the logs of the servers are in test-results/browser.' };
}

/** Rejects unless both sizes of `npm test` have their fixed number of browser tests. */
export async function countBrowserTests() {
  for (const [size, fixed] of Object.entries(browserTests)) {
    const env = { [sizeVariable]: size, CONCLAVE_MODE: 'page' };
    const { code, output } = await runPackage('@playwright/test/cli.js', ['test', '--list'], { env });
    if (code !== 0) throw new Error(output.trim());
    const found = Number(/^Total: (\d+)/m.exec(output)?.[1]);
    if (found === fixed) continue;
    const remedy = found > fixed ? 'move one down a tier or tag it @verify' : 'lower it in scripts/test/sizes.mjs';
    throw new Error(`the ${size} run has ${found} browser tests, and its number is ${fixed}: ${remedy}`);
  }
}

/**
 * The failure details at the end of the output, without the thousands of lines about passing tests.
 * @param {string} output
 */
function failuresIn(output) {
  const at = output.search(/⎯+.*(Failed Suites|Failed Tests|Unhandled Error)/);
  return at < 0 ? output : output.slice(at);
}
