/** `npm run bench [model|live [NAME]]`: measures the engine (`model`) and the pages (`live`), and prints a table. */
import { existsSync } from 'node:fs';
import { ensureDependencies } from './setup/dependencies.ts';
import { formatted, latestResults, statistics } from './test/bench-results.ts';
import { playwright, vitest } from './test/runners.ts';

const [only, ...names] = process.argv.slice(2);
if (only !== undefined && only !== 'model' && only !== 'live') {
  console.error(`npm run bench measures "model" or "live", not "${only}"`);
  process.exit(2);
}

await ensureDependencies();
// Chromium optimises code only in this suite.
process.env['CONCLAVE_SUITE'] = 'verify';

// Playwright would also match a bare name against the folders above the checkout.
const files = names.map((name) => (existsSync(`e2e/bench/${name}.bench.ts`) ? `/${name}.bench.ts` : name));
if (only !== 'live' && !vitest('--config=vitest.bench.config.ts', ...names)) process.exitCode = 1;
if (only !== 'model' && !playwright('--config=e2e/bench/playwright.config.ts', ...files)) process.exitCode = 1;

const results = latestResults().filter(({ at }) => at >= performance.timeOrigin);
const rows = results.map(({ name, n, unit, limit, ...figures }) => {
  const cells = statistics.map((statistic) => [statistic, formatted(figures[statistic], unit)] as const);
  return [name, { n, ...Object.fromEntries(cells), ...(limit !== undefined && { limit }) }] as const;
});
console.table(Object.fromEntries(rows));
for (const { name, median, limit = Infinity } of results) {
  if (median <= limit) continue;
  console.error(`"${name}" is ${formatted(median, '')}, which exceeds its limit of ${limit}.`);
  process.exitCode = 1;
}
