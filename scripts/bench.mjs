// @ts-check
/**
 * `npm run bench`: benchmarks with real servers and a real browser, prints a table and saves it in `.cache/bench`.
 * Fails if a result exceeds its limit. `npm run bench model` runs without a browser, `npm run bench live` with one, and
 * `npm run bench live failures` runs only the files with that name.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { ensureNatsServer } from './nats-server/ensure.mjs';
import { newestLine } from './nats-server/lines.mjs';
import { prepareLines } from './nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, serviceBuild } from './setup/build.mjs';
import { ensureChromium } from './setup/chromium.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { cacheDirectory, runPackage } from './setup/run.mjs';
import { sizeVariable } from './test/sizes.mjs';

/** The suite to run. Default: all. The remaining arguments go to the browser test runner. */
const [only, ...files] = process.argv.slice(2);
if (only !== undefined && only !== 'model' && only !== 'live') {
  console.error(`npm run bench measures "model" or "live", not "${only}"`);
  process.exit(2);
}

requireNode();
await ensureDependencies();
const lines = await prepareLines([newestLine, '2.10', '2.9']);
const server = await ensureNatsServer({ line: newestLine });
const chromium = await ensureChromium();
await Promise.all([demoBuild, serviceBuild].map(ensureBuild));

const folder = `${cacheDirectory}/bench`;
const file = `${folder}/results.jsonl`;
mkdirSync(folder, { recursive: true });
rmSync(file, { force: true });
const env = {
  ...lines,
  [sizeVariable]: 'verify',
  CONCLAVE_BENCH_FILE: file,
  ...(chromium === undefined ? {} : { CHROMIUM_PATH: chromium }),
};

let code = 0;
if (only === undefined || only === 'model') {
  const run = await runPackage('vitest/vitest.mjs', ['run', '--config', 'vitest.bench.config.ts'], { env });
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

/** @typedef {import('../src/testing/bench-results').BenchResult} Result */

/** @type {Result[]} */
const results = existsSync(file)
  ? readFileSync(file, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
  : [];
const columns = /** @type {const} */ (['median', 'p95', 'p99', 'max']);
console.log(`\n${'measurement'.padEnd(60)} ${['n', ...columns].map((name) => name.padStart(8)).join(' ')}`);
for (const { name, unit, n, limit, ...values } of results) {
  const numbers = columns.map((column) => values[column].toFixed(1).padStart(8)).join(' ');
  const limits = columns.flatMap((column) => (limit[column] === undefined ? [] : [`${column} <= ${limit[column]}`]));
  const isOver = columns.some((column) => values[column] > (limit[column] ?? Infinity));
  if (isOver) code ||= 1;
  console.log(
    [name.padEnd(60), String(n).padStart(8), numbers, unit, ...limits, isOver ? 'OVER ITS LIMIT' : '']
      .join(' ')
      .trimEnd(),
  );
}
const machine = {
  cpu: cpus()[0]?.model,
  cores: cpus().length,
  load: loadavg()[0],
  sortingMs: timeToSort(),
  natsServer: server.version,
};
console.log(
  `\n${machine.cores} cores, a million numbers sorted in ${machine.sortingMs.toFixed(0)} ms, load ${machine.load?.toFixed(1)}, nats-server ${server.version}`,
);
writeFileSync(`${folder}/results.json`, `${JSON.stringify({ machine, results }, null, 2)}\n`);
process.exitCode = code;

/** Measures single-core speed. Results are comparable only between machines of similar speed. */
function timeToSort() {
  const numbers = Array.from({ length: 1_000_000 }, (_, index) => (index * 7_919) % 1_000_003);
  const from = performance.now();
  numbers.sort((a, b) => a - b);
  return performance.now() - from;
}
