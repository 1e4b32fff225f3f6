// @ts-check
/**
 * `npm run docs:actions`: runs every action on real servers of several release lines. Writes a table of outcomes to
 * `docs/reference/actions.md` and the detailed results to `.cache/reports/actions.md`. Fails without writing either if a test fails.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { lines } from './nats-server/lines.mjs';
import { prepareLines } from './nats-server/tested-lines.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { cacheDirectory, root, runPackage } from './setup/run.mjs';
import { sizeVariable } from './test/sizes.mjs';

/** @typedef {{ line: string, kind: string, result: string }} Proof see src/testing/proofs.ts */
/** @typedef {{ fullName: string, status: string, meta?: { proofs?: Proof[] } }} Test of vitest's JSON report */

const file = `${root}/docs/reference/actions.md`;
const reports = `${cacheDirectory}/reports`;
const [begin, end] = ['<!-- made by npm run docs:actions -->', '<!-- end -->'];
/** In the order in which a table cell lists them. */
const outcomes = ['verified', 'not verified', 'refused', 'failed', 'aborted'];

await ensureDependencies();
const prepared = await prepareLines();
mkdirSync(reports, { recursive: true });
const report = `${reports}/actions.json`;
const run = await runPackage(
  'vitest/vitest.mjs',
  ['run', 'src/commands', '--reporter=json', `--outputFile=${report}`, '--reporter=default'],
  { env: { ...prepared, [sizeVariable]: 'verify' } },
);
if (run.code === 0) write(report);
else console.error(run.output);
process.exitCode = run.code;

/** @param {string} report Path of a Vitest JSON report. */
function write(report) {
  /** @type {{ testResults: { name: string, assertionResults: Test[] }[] }} */
  const { testResults } = JSON.parse(readFileSync(report, 'utf8'));
  const tests = testResults
    .filter(({ name }) => name.includes('/src/commands/'))
    .flatMap(({ assertionResults }) => assertionResults);
  const failed = tests.filter(({ status }) => status === 'failed');
  if (failed.length > 0) throw new Error(`failed: ${failed.map(({ fullName }) => fullName).join('; ')}`);
  const proofs = tests.flatMap(({ meta }) => meta?.proofs ?? []);
  const text = readFileSync(file, 'utf8');
  const [before = '', rest = ''] = text.split(begin);
  const after = rest.split(end)[1] ?? '';
  writeFileSync(file, `${before}${begin}\n\n${table(proofs)}\n\n${end}${after}`);
  mkdirSync(reports, { recursive: true });
  writeFileSync(`${reports}/actions.md`, details(tests));
  console.log(`Wrote ${proofs.length} results to docs/reference/actions.md, with details in .cache/reports/actions.md`);
}

/**
 * One row per action and one column per release line. Each cell lists the distinct outcomes.
 * @param {readonly Proof[]} proofs
 */
function table(proofs) {
  const kinds = [...new Set(proofs.map(({ kind }) => kind))].sort();
  const rows = kinds.map((kind) => {
    const cells = lines.map(({ line }) => {
      const seen = new Set(proofs.filter((proof) => proof.kind === kind && proof.line === line).map(outcomeOf));
      return outcomes.filter((outcome) => seen.has(outcome)).join(', ') || '–';
    });
    return row([`\`${kind}\``, ...cells]);
  });
  const header = ['Action', ...lines.map(({ line }) => line)];
  return [row(header), row(header.map(() => '---')), ...rows].join('\n');
}

/**
 * A result either starts with its outcome, as in "refused (sealed)", or describes a scenario that the test verified.
 * @param {Proof} proof
 */
function outcomeOf({ result }) {
  return outcomes.find((outcome) => result.startsWith(outcome)) ?? 'verified';
}

/**
 * Every distinct result, with its reason or error code and the test that produced it.
 * @param {readonly Test[]} tests
 */
function details(tests) {
  const rows = tests.flatMap(({ fullName, meta }) =>
    (meta?.proofs ?? []).map(({ kind, line, result }) => row([`\`${kind}\``, line, result, fullName])),
  );
  const header = ['Action', 'Server', 'Result', 'Test'];
  const body = [row(header), row(header.map(() => '---')), ...[...new Set(rows)].sort()].join('\n');
  return `# Action results\n\n${body}\n`;
}

/** @param {readonly string[]} cells */
function row(cells) {
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}
