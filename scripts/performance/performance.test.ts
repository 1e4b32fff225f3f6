import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { root } from '#scripts/setup/run.ts';
import { figure, summary, summaryHead } from './cells.ts';
import { knownMisses } from './known-misses.ts';
import { marked, tables, withResults } from './manual.ts';
import type { BenchResult } from './results.ts';
import { verdictOf } from './verdict.ts';

function result(more: Partial<BenchResult>): BenchResult {
  return { name: 'a', unit: 'ms', n: 9, median: 10, p95: 20, p99: 30, max: 60, limit: {}, slowness: 1, at: 1, ...more };
}

test('the limit of a computation follows the speed of the machine, in both directions, and no other limit does', () => {
  const on = (limit: object) => [0.5, 1, 3].map((slowness) => verdictOf(result({ limit, slowness })));
  expect(on({ max: 50, isWork: true })).toEqual(['over', 'over', 'within']);
  expect(on({ max: 100, isWork: true })).toEqual(['over', 'within', 'within']);
  expect(on({ max: 50 })).toEqual(['over', 'over', 'over']);
});

test('a known miss fails only when it gets worse, or misses another bound too', () => {
  const misses = { a: { upTo: { max: 70 }, what: '', why: '' } };
  const limit = { median: 15, max: 50 };
  const verdicts = [{ max: 50 }, { max: 70 }, { max: 71 }, { median: 16 }, { name: 'b' }].map((more) =>
    verdictOf(result({ limit, ...more }), misses),
  );
  expect(verdicts).toEqual(['within', 'known miss', 'over', 'over', 'over']);
});

test('a result without values does not keep its limit', () => {
  expect(verdictOf(result({ n: 0, max: 0, limit: { max: 50 } }))).toBe('over');
});

const between = (name: string, text: string) =>
  `<!-- made by npm run docs:performance: ${name} -->\n\n${text}\n\n<!-- end -->`;

test('a table is renewed if all its results are there, and otherwise stays as it is', () => {
  const layouts = { one: [summaryHead, summary('First', /^a/)], two: [['Head'], [[figure('a'), figure('b')]]] };
  const results = [result({ limit: { max: 100, isWork: true }, slowness: 0.5 }), result({ name: 'a2', p95: 1234 })];
  const { page, kept } = withResults(`Text\n${between('one', 'old')}\n${between('two', 'old')}`, results, layouts);
  const table = [
    '| Measurement | Median | p95 | Max | Limit |',
    '| --- | --- | --- | --- | --- |',
    '| First (n = 9) | 10 ms | 1.23 s | **60 ms** | max 50 ms |',
  ];
  expect(page).toBe(`Text\n${between('one', table.join('\n'))}\n${between('two', 'old')}`);
  expect(kept).toEqual(['The table "two" stays as it is, because there is no result for: b']);
});

test('every table of the manual is generated', () => {
  const page = readFileSync(`${root}/docs/reference/performance.md`, 'utf8');
  expect([...page.matchAll(marked)].map(([, , name]) => name).sort()).toEqual(Object.keys(tables).sort());
  expect(page.replace(marked, '')).not.toMatch(/^\|/m);
});

test('the manual lists every known miss', () => {
  const page = readFileSync(`${root}/docs/reference/performance.md`, 'utf8');
  const unlisted = Object.values(knownMisses).filter(({ what, why }) => !page.includes(`| ${what} | ${why} |`));
  expect(unlisted).toEqual([]);
});
