import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { root } from '../setup/run.mjs';
import { overdueParts, partsNamed } from './order.mjs';
import { parts } from './parts.mjs';

/** @param {'passed' | 'failed'} result @param {string} guarded @param {number} day */
const ran = (result, guarded, day) => ({
  result,
  guarded,
  product: 'built',
  at: `2026-01-0${day}T00:00:00Z`,
  seconds: 1,
});

test('a run continues with what is longest overdue', () => {
  const results = {
    done: ran('passed', 'new', 5),
    stillFailing: ran('failed', 'new', 5),
    recent: ran('passed', 'old', 3),
    old: ran('passed', 'older', 1),
    failed: ran('failed', 'old', 4),
  };
  const present = Object.fromEntries([...Object.keys(results), 'never'].map((name) => [name, { guarded: 'new' }]));
  expect(overdueParts(present, results)).toEqual(['failed', 'never', 'old', 'recent', 'stillFailing']);
});

test('a change elsewhere in the product makes a part due only if the whole product counts', () => {
  const dueWith = (/** @type {object} */ more) =>
    overdueParts({ a: { guarded: 'same', ...more } }, { a: ran('passed', 'same', 1) });
  expect([dueWith({}), dueWith({ product: 'built' }), dueWith({ product: 'changed' })]).toEqual([[], [], ['a']]);
});

test('a name stands for a part or its group, and an unknown one is refused', () => {
  const all = ['wall/a', 'wall/b', 'walls'];
  expect(partsNamed(all, ['wall/b', 'wall'])).toEqual(['wall/b', 'wall/a']);
  expect(() => partsNamed(all, ['wal'])).toThrow('There is no part "wal"');
});

test('every check:* script leads to parts', () => {
  const { scripts } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8'));
  const checks = Object.keys(scripts).filter((name) => name.startsWith('check:'));
  expect(checks).toHaveLength(22);
  for (const name of checks)
    expect(partsNamed(Object.keys(parts), scripts[name].split(' ').slice(2, -1))).not.toEqual([]);
});

test('every file in e2e/checks belongs to a part', () => {
  const filters = Object.values(parts).flatMap(({ args }) => args);
  const files = readdirSync(`${root}/e2e/checks`, { recursive: true, encoding: 'utf8' });
  const unlisted = files.filter((file) => !filters.some((filter) => `checks/${file}`.includes(filter)));
  expect(unlisted.filter((file) => file.endsWith('.check.ts'))).toEqual([]);
});
