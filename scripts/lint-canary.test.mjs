// @ts-check
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
const canary = 'scripts/lint-canary';

/** The canary files with illegal imports. The others exist only to be imported. */
const offenders = /^(?!rules\/).*(-in-|cycle-|engine\/read)/;

test('each deliberately illegal import is reported by the layer rules', { timeout: 60_000 }, () => {
  const expected = filesOf(canary).filter((name) => offenders.test(name));
  expect(expected.length).toBeGreaterThan(12);

  /** @type {{ summary: { violations: { from: string }[] } }} */
  const { summary } = run('dependency-cruiser/bin/dependency-cruise.mjs', [canary, '--output-type=json']);
  const reported = summary.violations.map((violation) => violation.from.replace(`${canary}/`, '')).sort();
  expect([...new Set(reported)]).toEqual(expected);
});

test('each rule fixture triggers exactly the rule named in its first line', () => {
  const files = filesOf(`${canary}/rules`);
  const expected = files.map((name) => {
    const [first = ''] = readFileSync(`${root}/${canary}/rules/${name}`, 'utf8').split('\n');
    return `${name}: ${first.replace('// ', '')}`;
  });
  expect(expected.length).toBeGreaterThan(80);

  /** @type {{ diagnostics: { filename: string, code?: string, message: string }[] }} */
  const { diagnostics } = run('oxlint/bin/oxlint', ['--no-ignore=config', '--format=json', `${canary}/rules`]);
  const reported = files.map((name) => {
    const found = diagnostics.filter(({ filename }) => filename === `${canary}/rules/${name}`);
    const rules = new Set(found.map(({ code, message }) => code?.replace(/\((.*)\)/, '/$1') ?? message));
    return `${name}: ${[...rules].sort().join(', ') || 'nothing'}`;
  });
  expect(reported).toEqual(expected);
});

/** @param {string} folder */
function filesOf(folder) {
  return readdirSync(`${root}/${folder}`, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(tsx?|m?js)$/.test(name))
    .sort();
}

/**
 * Runs a package's binary and parses its JSON output. The exit code is ignored, because violations are expected here.
 * @param {string} file
 * @param {string[]} args
 */
function run(file, args) {
  const program = [`${root}/node_modules/${file}`, ...args];
  return JSON.parse(spawnSync(process.execPath, program, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 }).stdout);
}
