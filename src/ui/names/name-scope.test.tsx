// @vitest-environment jsdom
import { renderHook, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useSiblingsWith } from './name-scope.tsx';

const names = { stream: (name: string) => name };
const read = (rows: string[]) => renderHook((given) => useSiblingsWith(given, names), { initialProps: rows });

test('the siblings stay the same until a name comes or goes', () => {
  const { result, rerender } = read(['A', 'B']);
  const first = result.current;
  rerender(['B', 'A', 'B']);
  expect(result.current).toBe(first);
  rerender(['A', 'C']);
  expect(result.current?.get('stream')?.names).toEqual(['A', 'C']);
});

test('a long list has no siblings until all of its names have been read', async () => {
  const rows = Array.from({ length: 2000 }, (_, at) => `SHARD_${at}`);
  const { result } = read(rows);
  expect(result.current).toBeNull();
  await waitFor(() => expect(result.current?.get('stream')?.names).toEqual(rows));
});
