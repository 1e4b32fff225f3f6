// @vitest-environment jsdom
import { cleanup, renderHook, waitFor } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { finish } from '#lib/steps.ts';
import { fc, test } from '#testing/property.ts';
import type { Column } from './column.ts';
import { shownRows, type RowSelection } from './shown-rows.ts';
import { useShownRows } from './use-shown-rows.ts';

afterEach(cleanup);

interface Row {
  readonly id: number;
  readonly size: number;
}

const columns: readonly Column<Row>[] = [
  { id: 'size', header: '', width: '1rem', cell: () => null, value: null, compare: (a, b) => a.size - b.size },
];

function selectionOf(count: number, more: Partial<RowSelection<Row>> = {}): RowSelection<Row> {
  const rows = Array.from({ length: count }, (_, id) => ({ id, size: (id * 7919) % 101 }));
  const sort = { column: 'size', direction: 'descending' } as const;
  return { rows, columns, sort, order: undefined, filter: '', filterText: ({ id }) => String(id), ...more };
}

test.prop([fc.nat(3000), fc.constantFrom('', '7'), fc.boolean()])(
  'the steps give what a filter and a stable sort give',
  (count, filter, hasOrder) => {
    const selection = selectionOf(count, { filter, order: hasOrder ? (a, b) => b.id - a.id : undefined });
    const shown = finish(shownRows(selection));
    const passing = selection.rows.filter(({ id }) => String(id).includes(filter));
    expect(shown).toEqual((hasOrder ? passing.reverse() : passing).sort((a, b) => b.size - a.size));
  },
);

it('shows a short table at once, and keeps it until the latest long one is sorted', async () => {
  const { result, rerender } = renderHook(useShownRows<Row>, { initialProps: selectionOf(3) });
  expect(result.current?.shown).toHaveLength(3);
  rerender(selectionOf(5000));
  rerender(selectionOf(4000));
  expect(result.current?.shown).toHaveLength(3);
  await waitFor(() => expect(result.current?.shown).toHaveLength(4000), { timeout: 30_000 });
  rerender(selectionOf(5000));
  rerender(selectionOf(2));
  expect(result.current?.shown).toHaveLength(2);
});

it('does not take a long table that is not sorted yet for an empty one', () => {
  expect(renderHook(useShownRows<Row>, { initialProps: selectionOf(5000) }).result.current).toBeNull();
  const { result, rerender } = renderHook(useShownRows<Row>, { initialProps: selectionOf(0) });
  rerender(selectionOf(5000));
  expect(result.current).toBeNull();
});
