/**
 * `npm run bench [-- JOB… OPTION…]` times jobs beside the nats CLI. `npm run bench model|live [NAME]` measures the
 * engine or the pages. See `docs/internals/benchmarks.md`.
 */
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { ensureDependencies } from './setup/dependencies.ts';
import { formatted, latestResults, statistics } from './test/bench-results.ts';
import { playwright, vitest } from './test/runners.ts';

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { size: text, rounds: text, body: text, text, 'page-only': flag, profile: flag },
});
const [suite, ...names] = positionals;

await ensureDependencies();
// Chromium optimises code only in this suite.
process.env['CONCLAVE_SUITE'] = 'verify';

const resultsSince = (time: number) => latestResults().filter(({ at }) => at >= time);

/** Runs benchmarks of Vitest or Playwright, and prints their table. */
function measure(kind: 'model' | 'live', chosen: readonly string[]) {
  const startedAt = Date.now();
  // Playwright would also match a bare name against the folders above the checkout.
  const files = chosen.map((name) => (existsSync(`e2e/bench/${name}.bench.ts`) ? `/${name}.bench.ts` : name));
  const hasPassed =
    kind === 'model'
      ? vitest('--config=vitest.bench.config.ts', ...chosen)
      : playwright('--config=e2e/bench/playwright.config.ts', ...files);
  if (!hasPassed) process.exitCode = 1;
  const rows = resultsSince(startedAt).map(({ name, n, unit, limit, ...figures }) => {
    const cells = statistics.map((statistic) => [statistic, formatted(figures[statistic], unit)] as const);
    return [name, { n, ...Object.fromEntries(cells), ...(limit !== undefined && { limit }) }] as const;
  });
  console.table(Object.fromEntries(rows));
}

if (suite === 'model' || suite === 'live') measure(suite, names);
else {
  const { measureJobs } = await import('#e2e/bench/jobs/measure.ts');
  if (!(await measureJobs(positionals, values))) process.exitCode = 1;
  if (process.argv.length === 2) measure('live', ['pace']);
}

for (const { name, median, limit = Infinity } of resultsSince(performance.timeOrigin)) {
  if (median <= limit) continue;
  console.error(`"${name}" is ${formatted(median, '')}, which exceeds its limit of ${limit}.`);
  process.exitCode = 1;
}
