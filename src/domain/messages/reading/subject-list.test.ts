import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { add, type Count } from '#domain/base/count.ts';
import { branchOf, searchSubjects, sortBranch, subjectList, type Branch } from './subject-list.ts';

const listOf = (entries: Iterable<readonly [string, number | bigint]>) => subjectList(new Map(entries));

const list = listOf([
  ['orders.eu.1', 2],
  ['orders', 1],
  ['orders.eu', 5],
  ['orders-x.eu', 7],
  ['orders.us.1.a', 1],
  ['__proto__.constructor', 3],
]);

describe('the subject tree', () => {
  it('has one row per next token, with the totals below it', () => {
    const top = branchOf(list, '');
    expect(top).toMatchObject({ subjects: 6, messages: 19 });
    expect(top.rows).toEqual([
      { label: '__proto__', path: '__proto__', own: null, below: 1, messages: 3 },
      { label: 'orders', path: 'orders', own: 1, below: 3, messages: 9 },
      { label: 'orders-x', path: 'orders-x', own: null, below: 1, messages: 7 },
    ]);
  });

  it('descends token by token, never by partial prefix', () => {
    expect(branchOf(list, 'orders').rows).toEqual([
      { label: 'eu', path: 'orders.eu', own: 5, below: 1, messages: 7 },
      { label: 'us', path: 'orders.us', own: null, below: 1, messages: 1 },
    ]);
    expect(branchOf(list, 'order').rows).toEqual([]);
    expect(branchOf(list, 'orders.eu.1').rows).toEqual([]);
  });

  it('is searched by full subject, ignoring case', () => {
    expect(searchSubjects(list, '', 'EU').rows.map(({ label }) => label)).toEqual([
      'orders-x.eu',
      'orders.eu',
      'orders.eu.1',
    ]);
    expect(searchSubjects(list, 'orders', 'eu')).toMatchObject({ subjects: 2, messages: 7 });
  });

  it('is sorted by name, or by messages and then by name', () => {
    const labels = (sort: 'name' | 'messages') => sortBranch(branchOf(list, ''), sort).rows.map(({ label }) => label);
    expect(labels('name')).toEqual(['__proto__', 'orders', 'orders-x']);
    expect(labels('messages')).toEqual(['orders', 'orders-x', '__proto__']);
  });

  it('counts 64-bit numbers exactly', () => {
    const high = listOf([
      ['a.1', 2n ** 63n],
      ['a.2', 1],
    ]);
    expect(branchOf(high, '').messages).toBe(2n ** 63n + 1n);
  });
});

describe('the tree of arbitrary subjects', () => {
  // Characters that sort before and after the dot, and some beyond 16 bits.
  const token = fc.array(fc.constantFrom('a', 'b', '-', '/', '~', 'é', '漢', '😀', '$', '*'), {
    minLength: 1,
    maxLength: 2,
  });
  const subject = fc
    .array(token, { minLength: 1, maxLength: 4 })
    .map((all) => all.map((one) => one.join('')).join('.'));
  const messages = fc.oneof(fc.nat(9), fc.bigInt({ min: 2n ** 53n, max: 2n ** 63n }));
  const entries = fc.uniqueArray(fc.tuple(subject, messages), { selector: ([name]) => name, maxLength: 40 });
  const sum = (all: readonly Count[]) => all.reduce<Count>((total, one) => add(total, one), 0);

  test.prop([entries, fc.nat()])('holds each subject once, under its own tokens only', (all, at) => {
    const tree = listOf(all);
    const [chosen = ''] = all[at % Math.max(all.length, 1)] ?? [];
    const tokens = chosen.split('.');
    for (let depth = 0; depth < tokens.length; depth += 1) {
      const under = tokens.slice(0, depth).join('.');
      const inside = all.filter(([name]) => under === '' || name.startsWith(`${under}.`));
      const branch = branchOf(tree, under);
      expect(branch).toMatchObject({ subjects: inside.length, messages: sum(inside.map(([, one]) => one)) });
      expect(new Set(branch.rows.map(({ path }) => path)).size).toBe(branch.rows.length);
      for (const row of branch.rows) {
        const own = inside.find(([name]) => name === row.path);
        const below = inside.filter(([name]) => name.startsWith(`${row.path}.`));
        expect(row).toEqual({
          label: row.path.slice(under === '' ? 0 : under.length + 1),
          path: row.path,
          own: own?.[1] ?? null,
          below: below.length,
          messages: sum([...(own ? [own[1]] : []), ...below.map(([, one]) => one)]),
        });
        expect(row.label).not.toContain('.');
      }
    }
  });

  /** All subjects found by descending into every row. */
  function walk(branch: Branch, tree: ReturnType<typeof subjectList>): readonly string[] {
    return branch.rows.flatMap(({ path, own, below }) => [
      ...(own === null ? [] : [path]),
      ...(below === 0 ? [] : walk(branchOf(tree, path), tree)),
    ]);
  }

  test.prop([entries])('leads to every subject', (all) => {
    const tree = listOf(all);
    expect([...walk(branchOf(tree, ''), tree)].sort()).toEqual(all.map(([name]) => name).sort());
  });

  test.prop([entries, fc.constantFrom('', 'a', 'A', 'É', '.', 'a.', '漢', '😀')])(
    'is searched by substring',
    (all, text) => {
      const found = searchSubjects(listOf(all), '', text);
      const expected = all.filter(([name]) => name.toLowerCase().includes(text.toLowerCase()));
      expect(found.rows.map(({ path }) => path).sort()).toEqual(expected.map(([name]) => name).sort());
      expect(found.messages).toBe(sum(expected.map(([, one]) => one)));
    },
  );

  test.prop([entries])('is sorted by most messages first without losing a row', (all) => {
    const branch = branchOf(listOf(all), '');
    const sorted = sortBranch(branch, 'messages');
    expect(new Set(sorted.rows)).toEqual(new Set(branch.rows));
    sorted.rows.forEach((row, index) => {
      const before = sorted.rows[index - 1];
      if (before !== undefined) expect(before.messages >= row.messages).toBe(true);
    });
    expect(sortBranch(sorted, 'name').rows.map(({ label }) => label)).toEqual(
      branch.rows.map(({ label }) => label).sort(),
    );
  });

  it('is empty with no subjects or under a nonexistent prefix', () => {
    const none = { rows: [], subjects: 0, messages: 0 };
    expect(branchOf(listOf([]), '')).toEqual(none);
    expect(branchOf(list, 'zzz')).toEqual(none);
    expect(branchOf(list, 'constructor')).toEqual(none);
    expect(searchSubjects(list, 'orders', 'ORDERS-X')).toEqual(none);
  });
});
