// @ts-check
/**
 * `npm test`: sets everything up, runs all checks and ends with `N passed, N failed`. By default each check runs once,
 * on the newest nats-server. With CI=true or --full, the older versions and the matrices run too.
 */
import { newestLine } from './nats-server/lines.mjs';
import { prepareLines } from './nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, productionBuild, serviceBuild } from './setup/build.mjs';
import { ensureChromium } from './setup/chromium.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { npm, run } from './setup/run.mjs';
import { printCosts } from './test/costs.mjs';
import { command, playwright, vitest } from './test/runners.mjs';
import { Tally } from './test/tally.mjs';

requireNode();

const full = process.env['CI'] === 'true' || process.argv.includes('--full');
/** @type {Record<string, string>} environment variables for the tests */
const env = full ? { CONCLAVE_FULL: '1' } : {};
const tally = new Tally();

await tally.step('packages', () => ensureDependencies().then(() => undefined));
// Steps that mostly wait, for the network and then for real servers, run alongside the CPU-bound ones.
await Promise.all([
  (async () => {
    await tally.step('Chromium', async () => {
      const path = await ensureChromium();
      if (path !== undefined) env['CHROMIUM_PATH'] = path;
      return path;
    });
    await tally.step('nats-server', async () => {
      Object.assign(env, await prepareLines(full ? undefined : [newestLine]));
    });
    await tally.suite('tests on real servers', () => vitest(['real'], env));
  })(),
  (async () => {
    await tally.step('types', () => command(run(npm, ['run', '--silent', 'types'])));
    await tally.step('lint', () => command(run(npm, ['run', '--silent', 'lint'])));
    await tally.step('dead code', () => command(run(npm, ['run', '--silent', 'dead-code'])));
    await tally.step('format', () => command(run(npm, ['run', '--silent', 'format:check'])));
    await tally.step('messages', () => command(run(process.execPath, ['scripts/check-messages.mjs'])));
    await tally.step('build', () => ensureBuild(productionBuild).then(() => undefined));
    await tally.step('build of the demo', () => ensureBuild(demoBuild).then(() => undefined));
    await tally.step('build of the service', () => ensureBuild(serviceBuild).then(() => undefined));
    await tally.step('bundle', () => command(run(process.execPath, ['scripts/check-bundle.mjs'])));
  })(),
  tally.suite('unit tests', () => vitest(['unit', 'components'], env)),
]);
await tally.suite('browser tests', () => playwright(['pages', 'clusters', ...(full ? ['journeys'] : [])], env));
await tally.suite('browser tests alone', () => playwright(['alone'], env));

printCosts(tally.files);
console.log(`${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed === 0 ? 0 : 1;
