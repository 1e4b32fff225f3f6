// @ts-check
/**
 * `npm run check:<name>`: checks that take too long for `npm test`. Arguments after `--` go to the test
 * runner: `npm run check:truth -- --grep kill`.
 */
import { prepareLines } from './nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, productionBuild, serviceBuild } from './setup/build.mjs';
import { ensureChromium } from './setup/chromium.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { runPackage } from './setup/run.mjs';
import { ensureStreamingServer } from './streaming/ensure.mjs';

/**
 * @typedef {object} Check
 * @property {readonly string[]} files or other filters of the test runner
 * @property {Record<string, string>} [env]
 * @property {'real' | 'unit' | 'findings' | 'repairs' | 'streaming' | 'browser' | 'modes'} [kind] defaults to `real`
 */

const everyVariant = { CONCLAVE_FULL: '1', CONCLAVE_MATRIX: '1' };

/** @type {Readonly<Record<string, Check | readonly Check[]>>} a list runs one after the other */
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
    env: { ...everyVariant, CONCLAVE_EVACUATED_STREAMS: '60' },
  },
  // Causes and repairs failures on real servers, and times their findings.
  findings: { files: [], kind: 'findings' },
  // Follows each repair guide on real servers, and counts the messages before and after.
  repairs: { files: [], kind: 'repairs' },
  // Half an hour of traffic with a rolling restart raises no false finding.
  quiet: {
    files: ['quiet.findings'],
    env: { CONCLAVE_QUIET_MINUTES: process.env['CONCLAVE_QUIET_MINUTES'] ?? '30' },
    kind: 'findings',
  },
  // A healthy cluster shows no problems for ten minutes.
  calm: { files: ['calm.check'], kind: 'browser' },
  // Counts the clicks, keys and seconds of an operator's jobs.
  jobs: { files: ['checks/jobs/'], kind: 'browser' },
  // Checks what pages show in some twenty failure scenarios.
  truth: { files: ['truth.check'], kind: 'browser' },
  // The maintenance of one server and of all, through the pages and under traffic.
  maintenance: { files: ['maintenance.check'], kind: 'browser' },
  // Journeys with the keyboard alone, and axe on dialogs and the steps of actions at three zooms.
  keyboard: { files: ['checks/keyboard/', 'zoom.check'], kind: 'browser' },
  // Compares the numbers on the pages with those of the nats CLI.
  parity: { files: ['parity.check'], kind: 'browser' },
  // The service's first view, its requests for 1, 10 and 50 pages, a shortage of CPU, and its memory.
  service: { files: ['service.check'], kind: 'browser' },
  // What a wall says while servers, the service and the network fail, and its memory over 10,000 polls.
  wall: { files: ['wall-failures.check', 'wall-soak.check'], kind: 'browser' },
  // What each role, scope and NATS user may and may not do, on the newest line and on 2.10.
  permissions: [
    { files: ['src/testing/nats-permissions.full.real.test.ts'], env: everyVariant },
    { files: ['permissions-service.check'], kind: 'browser' },
  ],
  // 40 texts with markup are shown literally in every field of a frame, the console and a wall.
  markup: { files: ['markup.check'], kind: 'browser' },
  // A frame and its host on two origins: every case with a host of the same site, of another, and with a sandbox.
  embed: { files: ['embed.check'], kind: 'browser' },
  // NATS Streaming and the move to JetStream, on real servers: in Node, then in the browser.
  streaming: [
    { files: [], env: everyVariant, kind: 'streaming' },
    { files: ['checks/streaming-'], kind: 'browser' },
  ],
  // The variants of which `npm test` runs one: faults of actions, release lines, themes, states and sizes.
  matrix: [
    { files: ['src/commands/faults', 'src/commands/asset-faults'], env: everyVariant, kind: 'unit' },
    { files: [], env: everyVariant },
    { files: ['--grep=@matrix'], env: everyVariant, kind: 'modes' },
  ],
  // Every browser test, in page-only mode and then through the service. CONCLAVE_MODE=page or =service picks one.
  modes: { files: [], env: everyVariant, kind: 'modes' },
  // Tries every property on new random cases.
  properties: { files: [], env: { CONCLAVE_FULL: '1', CONCLAVE_SEARCH: '1' }, kind: 'unit' },
};

requireNode();
const parts = [checks[process.argv[2] ?? ''] ?? []].flat();
if (parts.length === 0) throw new Error(`which check? ${Object.keys(checks).join(', ')}`);
await ensureDependencies();
if (parts.some(({ kind }) => kind === 'streaming')) {
  await ensureStreamingServer({ say: console.log }).catch((error) => {
    console.error(error instanceof Error ? error.message : String(error));
    process.exit(1);
  });
}
const lines = parts.every(({ kind }) => kind === 'unit') ? {} : await prepareLines();
for (const part of parts) {
  const code = await runCheck(part);
  if (code !== 0) process.exitCode = code;
}

/** @param {Check} check */
async function runCheck(check) {
  const { kind = 'real' } = check;
  if (kind === 'browser') return runCheckFiles(check);
  if (kind === 'modes') return runInModes(check);
  return (await run(check, 'vitest/vitest.mjs', ['run', `--project=${kind}`])).code;
}

/** @param {Check} check @param {string} runner @param {readonly string[]} words @param {Record<string, string>} [env] */
function run(check, runner, words, env) {
  return runPackage(runner, [...words, ...check.files, ...process.argv.slice(3)], {
    env: { ...lines, ...check.env, ...env },
    onLine: (line) => console.log(line),
  });
}

/** @param {readonly import('./setup/build.mjs').BuildVariant[]} builds */
async function prepareBrowser(builds) {
  const chromium = await ensureChromium();
  for (const build of builds) await ensureBuild(build);
  return chromium === undefined ? {} : { CHROMIUM_PATH: chromium };
}

/** @param {Check} check */
async function runCheckFiles(check) {
  const env = await prepareBrowser([demoBuild, productionBuild, serviceBuild]);
  return (await run(check, '@playwright/test/cli.js', ['test', '--config', 'e2e/checks/playwright.config.ts'], env))
    .code;
}

/** @param {Check} check */
async function runInModes(check) {
  const { CONCLAVE_MODE: wanted } = process.env;
  const modes = ['page', 'service'].filter((mode) => wanted === undefined || mode === wanted);
  if (modes.length === 0) throw new Error('CONCLAVE_MODE must be "page" or "service"');
  const env = await prepareBrowser([demoBuild, productionBuild, serviceBuild]);
  let code = 0;
  for (const mode of modes) {
    // As in `npm test`, tests with time limits run by themselves. A filter may leave nothing for one of the runs.
    for (const projects of [['pages', 'clusters'], ['alone']]) {
      console.log(`Mode ${mode}: ${projects.join(', ')}`);
      const selection = [...projects.map((project) => `--project=${project}`), '--pass-with-no-tests'];
      const output = `--output=test-results/${[mode, ...projects].join('-')}`;
      const ran = await run(check, '@playwright/test/cli.js', ['test', ...selection, output], {
        ...env,
        CONCLAVE_MODE: mode,
      });
      code ||= ran.code;
    }
  }
  return code;
}
