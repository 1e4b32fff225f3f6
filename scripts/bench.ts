/**
 * `npm run bench`: benchmarks with real servers and a real browser, prints a table and saves it in `.cache/bench`.
 * Fails if a result exceeds its limit, unless it is a known miss that has not got worse.
 * `npm run bench model` runs without a browser, `npm run bench live` with one, and
 * `npm run bench live failures` runs only the files with that name.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { ensureNatsServer } from './nats-server/ensure.ts';
import { newestLine } from './nats-server/lines.ts';
import { prepareLines } from './nats-server/tested-lines.ts';
import { latestResults, statistics } from './performance/results.ts';
import { describeResult, verdictOf } from './performance/verdict.ts';
import { demoBuild, ensureBuild, serviceBuild } from './setup/build.ts';
import { ensureChromium } from './setup/chromium.ts';
import { ensureDependencies } from './setup/dependencies.ts';
import { cacheDirectory, runPackage } from './setup/run.ts';
import { referenceSortingMs, slowness } from './test/machine-speed.ts';

/** The suite to run. Default: all. The remaining arguments go to the test runner. */
const [only, ...files] = process.argv.slice(2);
if (only !== undefined && only !== 'model' && only !== 'live') {
  console.error(`npm run bench measures "model" or "live", not "${only}"`);
  process.exit(2);
}

await ensureDependencies();
await prepareLines([newestLine, '2.10', '2.9']);
const server = await ensureNatsServer({ line: newestLine });
const chromium = await ensureChromium();
await Promise.all([demoBuild, serviceBuild].map(ensureBuild));

const startedAt = Date.now();
const sortingMs = slowness() * referenceSortingMs;
const env = {
  CONCLAVE_SUITE: 'verify',
  ...(chromium === undefined ? {} : { CHROMIUM_PATH: chromium }),
};

let code = 0;
if (only === undefined || only === 'model') {
  const run = await runPackage('vitest/vitest.mjs', ['run', '--config', 'vitest.bench.config.ts', ...files], { env });
  if (run.code !== 0) console.error(run.output);
  code ||= run.code;
}
if (only === undefined || only === 'live') {
  // A bare name would also match the folders above the checkout.
  const chosen = files.map((name) => (existsSync(`e2e/bench/${name}.bench.ts`) ? `/${name}.bench.ts` : name));
  const args = ['test', '--config', 'e2e/bench/playwright.config.ts', ...chosen];
  const run = await runPackage('@playwright/test/cli.js', args, { env, onLine: (line) => console.log(line) });
  code ||= run.code;
}

const results = latestResults().filter(({ at }) => at >= startedAt);
console.log(`\n${'measurement'.padEnd(60)} ${['n', ...statistics].map((name) => name.padStart(8)).join(' ')}`);
for (const result of results) console.log(describeResult(result));
if (results.some((result) => verdictOf(result) === 'over')) code ||= 1;
const machine = {
  cpu: cpus()[0]?.model,
  cores: cpus().length,
  load: loadavg()[0],
  sortingMs,
  natsServer: server.version,
};
console.log(
  `\n${Math.ceil(process.uptime() / 60)} minutes, ${machine.cores} cores, a million numbers sorted in ${sortingMs.toFixed(0)} ms, ` +
    `load ${machine.load?.toFixed(1)}, nats-server ${server.version}`,
);
mkdirSync(`${cacheDirectory}/bench`, { recursive: true });
writeFileSync(`${cacheDirectory}/bench/results.json`, `${JSON.stringify({ machine, results }, null, 2)}\n`);
process.exitCode = code;
