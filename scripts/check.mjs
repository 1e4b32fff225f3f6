// @ts-check
/**
 * `npm run check:<name>`: checks that take too long for `npm test`. Arguments after `--` go to the test
 * runner: `npm run check:truth -- --grep kill`.
 */
import { prepareLines } from './nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, serviceBuild } from './setup/build.mjs';
import { ensureChromium } from './setup/chromium.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { runPackage } from './setup/run.mjs';

/**
 * @typedef {object} Check
 * @property {readonly string[]} files
 * @property {Record<string, string>} [env]
 * @property {'real' | 'unit' | 'browser'} [kind] defaults to `real`
 */

/** @type {Readonly<Record<string, Check>>} */
const checks = {
  // Checks the wizards' validation, and the configuration they expect servers to report back, on every release line.
  rules: {
    files: ['stream', 'consumer'].flatMap((kind) =>
      ['agreement', 'round-trip'].map((test) => `src/domain/config/${kind}/${test}.real.test.ts`),
    ),
    env: { CONCLAVE_EVERY_LINE: '1' },
  },
  // Evacuates servers with many streams under traffic.
  evacuation: {
    files: ['src/commands/evacuation.real.test.ts'],
    env: { CONCLAVE_FULL: '1', CONCLAVE_EVACUATED_STREAMS: '60' },
  },
  // A healthy cluster shows no problems for ten minutes.
  calm: { files: ['calm.check'], kind: 'browser' },
  // Checks what pages show in twenty failure scenarios.
  truth: { files: ['truth.check'], kind: 'browser' },
  // The service's requests for 1, 10 and 50 pages, and its memory over twenty minutes.
  service: { files: ['service.check'], kind: 'browser' },
  // Tries every property on new random cases.
  properties: { files: [], env: { CONCLAVE_FULL: '1', CONCLAVE_SEARCH: '1' }, kind: 'unit' },
};

requireNode();
const check = checks[process.argv[2] ?? ''];
if (check === undefined) throw new Error(`which check? ${Object.keys(checks).join(', ')}`);
const { kind = 'real' } = check;
await ensureDependencies();
const lines = kind === 'unit' ? {} : await prepareLines();
/** @param {string} runner @param {readonly string[]} words @param {Record<string, string>} [env] */
const run = (runner, words, env) =>
  runPackage(runner, [...words, ...check.files, ...process.argv.slice(3)], {
    env: { ...lines, ...check.env, ...env },
    onLine: (line) => console.log(line),
  });
const { code } =
  kind === 'browser' ? await runInBrowser() : await run('vitest/vitest.mjs', ['run', `--project=${kind}`]);
process.exitCode = code;

async function runInBrowser() {
  const chromium = await ensureChromium();
  for (const build of [demoBuild, serviceBuild]) await ensureBuild(build);
  const env = chromium === undefined ? {} : { CHROMIUM_PATH: chromium };
  return run('@playwright/test/cli.js', ['test', '--config', 'e2e/checks/playwright.config.ts'], env);
}
