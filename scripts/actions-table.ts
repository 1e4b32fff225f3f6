/**
 * `npm run docs:actions`: runs every action on real servers of each release line. Writes a table of outcomes to
 * `docs/internals/outcomes.md` and the detailed results to `.cache/reports/actions.md`. Fails without writing either
 * if a test fails, or if an action is untested on a line with full support.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { outcomeTable, row, untestedIn, type Proof } from './actions-table/outcome-table.ts';
import { ensureDependencies } from './setup/dependencies.ts';
import { cacheDirectory, root, runPackage } from './setup/run.ts';

/** Of vitest's JSON report. */
export interface Test {
  fullName: string;
  status: string;
  meta?: { proofs?: Proof[] };
}

const file = `${root}/docs/internals/outcomes.md`;
const reports = `${cacheDirectory}/reports`;
const [begin, end] = ['<!-- made by npm run docs:actions -->', '<!-- end -->'];
/** The plan generator's smallest run has every action. It needs an account's API, which 2.9 does not offer. */
const sources = ['src/testing/plans/generated.plans.ts', 'src/commands/commands.real.test.ts'];
const chosen = [
  '--config=vitest.verify.config.ts',
  '--project=plans/*',
  '--project=older-servers',
  ...sources,
  '--testNamePattern=^plans | 2\\.9 ',
];
const smallestRun = { CONCLAVE_PLAN_SEED: '1', CONCLAVE_PLAN_COUNT: '1' };

await ensureDependencies();
mkdirSync(reports, { recursive: true });
const report = `${reports}/actions.json`;
const run = await runPackage(
  'vitest/vitest.mjs',
  ['run', ...chosen, '--reporter=json', `--outputFile=${report}`, '--reporter=default'],
  { env: smallestRun },
);
if (run.code === 0) write(report);
else console.error(run.output);
process.exitCode = run.code;

/** @param report Path of a Vitest JSON report. */
function write(report: string) {
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as { testResults: { assertionResults: Test[] }[] };
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  const failed = tests.filter(({ status }) => status === 'failed');
  if (failed.length > 0) throw new Error(`failed: ${failed.map(({ fullName }) => fullName).join('; ')}`);
  const proofs = tests.flatMap(({ meta }) => meta?.proofs ?? []);
  const untested = untestedIn(proofs);
  if (untested.length > 0) throw new Error(`not tested: ${untested.join(', ')}`);
  const text = readFileSync(file, 'utf8');
  const [before = '', rest = ''] = text.split(begin);
  const after = rest.split(end)[1] ?? '';
  writeFileSync(file, `${before}${begin}\n\n${outcomeTable(proofs)}\n\n${end}${after}`);
  mkdirSync(reports, { recursive: true });
  writeFileSync(`${reports}/actions.md`, details(tests));
  console.log(
    `Wrote ${proofs.length} results to docs/internals/outcomes.md, with details in .cache/reports/actions.md`,
  );
}

/** Every distinct result, with its reason or error code and the test that produced it. */
function details(tests: readonly Test[]) {
  const rows = tests.flatMap(({ fullName, meta }) =>
    (meta?.proofs ?? []).map(({ kind, line, result }) => row([`\`${kind}\``, line, result, fullName])),
  );
  const header = ['Action', 'Server', 'Result', 'Test'];
  const body = [row(header), row(header.map(() => '---')), ...[...new Set(rows)].sort()].join('\n');
  return `# Action results\n\n${body}\n`;
}
