import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { isInstalled } from './dependencies.ts';

const vite = { 'node_modules/vite': { version: '8.0.0' } };
const native = { 'node_modules/native': { version: '1.0.0', optional: true } };

test.each([
  ['everything', { ...vite, ...native }, true],
  ['everything but a package of another platform', vite, true],
  ['no record', undefined, false],
  ['nothing, as after --omit=dev', {}, false],
  ['another version', { 'node_modules/vite': { version: '7.0.0' } }, false],
  ['a package that the lock file has dropped', { ...vite, 'node_modules/old': { version: '1.0.0' } }, false],
])('node_modules with %s', (_title, packages, matches) => {
  const folder = mkdtempSync(`${tmpdir()}/conclave-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(`${folder}/node_modules`);
  writeFileSync(`${folder}/package-lock.json`, JSON.stringify({ packages: { '': {}, ...vite, ...native } }));
  if (packages) writeFileSync(`${folder}/node_modules/.package-lock.json`, JSON.stringify({ packages }));
  expect(isInstalled(folder)).toBe(matches);
});
