import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readThreshold, thresholdTable, type ThresholdName } from '#domain/session/installation/thresholds.ts';

const diagnosis = new URL('../domain/cluster/diagnosis/', import.meta.url);
const textsOf = (pattern: RegExp) =>
  readdirSync(diagnosis, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file))
    .map((file) => readFileSync(new URL(file, diagnosis), 'utf8'));
const namesIn = (texts: readonly string[], pattern: RegExp) =>
  [...new Set(texts.flatMap((text) => [...text.matchAll(pattern)].map(([, name]) => name)))].sort();

const manual = readFileSync(new URL('../../docs/reference/findings.md', import.meta.url), 'utf8');
const [rules = '', thresholds = ''] = manual.split('\n## Thresholds\n');
const codes = namesIn(textsOf(/[/\\]codes\.ts$/), /'(\w+)'/g);

test('the manual lists every kind of finding, and no other', () => {
  expect(codes).toContain('serverSilent');
  expect(namesIn([rules], /^\| `(\w+)` \|/gm)).toEqual(codes);
});

test('every kind of finding has a test', () => {
  const tested = namesIn(textsOf(/\.test\.ts$/), /'(\w+)'/g);
  expect(codes.filter((code) => !tested.includes(code))).toEqual([]);
});

test('the manual lists every threshold with its default', () => {
  const rows = [...thresholds.matchAll(/^\| `([\w-]+)` \| `?([^|`]+)`? \|/gm)];
  const listed = rows.map(([, name = '', text]) => [
    name,
    text === 'off' ? 0 : readThreshold(name as ThresholdName, text),
  ]);
  const defaults = Object.entries(thresholdTable).map(([name, { value }]) => [name, value]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(defaults));
});
