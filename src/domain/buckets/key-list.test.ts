import { expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { serverMs } from '#domain/base/time.ts';
import type { KeyRow } from './buckets.ts';
import { mergeKeys } from './key-list.ts';

const row = (key: string, revision: number): KeyRow => ({ key, revision, operation: 'put', at: serverMs(0), size: 1 });
const rows = fc.array(fc.tuple(fc.string({ maxLength: 3 }), fc.nat())).map((all) => all.map((one) => row(...one)));

test.prop([rows, rows])(
  "merging changes equals re-sorting everything, keeping each key's latest state",
  (before, changed) => {
    const first = mergeKeys([], before);
    const all = new Map([...before, ...changed].map((one) => [one.key, one]));
    expect(mergeKeys(first, changed)).toEqual(
      [...all.values()].sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key))),
    );
  },
);

it('unchanged rows keep their identity', () => {
  const [a, b, c] = [row('a', 1), row('b', 1), row('c', 1)];
  const merged = mergeKeys([a, c], [b]);
  expect(merged[0]).toBe(a);
  expect(merged[2]).toBe(c);
  expect(mergeKeys(merged, [])).toBe(merged);
});
