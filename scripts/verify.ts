/** `npm run verify [NAME [-- OPTION…]]`: runs the slow projects of both test runners, one after the other. */
import { ensureDependencies } from './setup/dependencies.ts';
import { playwright, vitest } from './test/runners.ts';

await ensureDependencies();
process.env['CONCLAVE_SUITE'] = 'verify';

const runners = [
  {
    start: vitest,
    files: /^(src|scripts)\//,
    config: 'vitest.verify.config.ts',
    ...(await import('../vitest.verify.config.ts')),
  },
  {
    start: playwright,
    files: /^e2e\//,
    config: 'e2e/checks/playwright.config.ts',
    ...(await import('#e2e/checks/playwright.config.ts')),
  },
];
const nameOf = (project: { name: string }) => project.name.replace(/\/.*/, '');
const names = new Set(runners.flatMap(({ projects }) => projects.map(nameOf)));

// What follows the name goes to the runner.
const [wanted, ...options] = process.argv.slice(2);
if (wanted !== undefined && !names.has(wanted)) {
  console.error(`There is no project "${wanted}". The projects are: ${[...names].join(', ')}.`);
  process.exit(2);
}

const results: Record<string, { passed: boolean; minutes: number }> = {};
for (const name of wanted === undefined ? names : [wanted]) {
  const startedAt = Date.now();
  let passed = true;
  const having = runners.filter(({ projects }) => projects.some((project) => nameOf(project) === name));
  // A runner fails if it is given only the other's file.
  const named = having.filter(({ files }) => options.some((option) => files.test(option)));
  for (const { start, config, projects } of named.length > 0 ? named : having) {
    const chosen = projects.filter((project) => nameOf(project) === name).map((project) => `--project=${project.name}`);
    if (!start(...options, `--config=${config}`, ...chosen)) passed = false;
  }
  results[name] = { passed, minutes: Math.round((Date.now() - startedAt) / 6000) / 10 };
  if (!passed) process.exitCode = 1;
}
console.table(results);
