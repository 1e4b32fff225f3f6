// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { stubWindowSize } from '#testing/window-size.ts';
import type { Column, Sort } from './column.ts';
import { DataTable } from './data-table.tsx';

interface Row {
  readonly name: string;
  readonly size: number;
}

beforeAll(stubWindowSize);
afterEach(cleanup);

const drawn = vi.fn<(name: string) => void>();
const columns: readonly Column<Row>[] = [
  {
    id: 'name',
    header: 'Name',
    width: '1fr',
    compare: (a, b) => a.name.localeCompare(b.name),
    value: null,
    cell: (row) => {
      drawn(row.name);
      return row.name;
    },
  },
  { id: 'size', header: 'Size', width: '6rem', align: 'end', value: null, cell: (row) => String(row.size) },
];
const numerous: readonly Row[] = Array.from({ length: 10_000 }, (_, i) => ({
  name: `s${String(i).padStart(5, '0')}`,
  size: i,
}));

function table(rows: readonly Row[], sort: Sort | null = null, onSort: (sort: Sort) => void = () => undefined) {
  return (
    <DataTable
      name="test"
      label="Streams"
      rows={rows}
      columns={columns}
      rowKey={(row) => row.name}
      rowHref={(row) => `#/streams/${row.name}`}
      sort={sort}
      onSort={onSort}
      empty={<p>none</p>}
    />
  );
}

/** A long table is sorted and rendered in later tasks. */
const until = (check: () => void) => waitFor(check, { timeout: 30_000 });
const shows = (rows: number) =>
  hasCount(rows).then(() => until(() => expect(document.querySelectorAll('[data-row]').length).toBe(visibleRows)));
const visibleRows = 29;
const hasCount = (rows: number) =>
  until(() => expect(screen.getByRole('grid').getAttribute('aria-rowcount')).toBe(String(rows + 1)));

describe('the table', () => {
  it('renders only the visible rows out of 10,000 and exposes the total count', async () => {
    render(table(numerous));
    expect(screen.queryByText('none')).toBeNull();
    await shows(10_000);
    expect(screen.getAllByRole('row').length).toBeLessThan(60);
  });

  it('re-renders only the row that changed', async () => {
    const { rerender } = render(table(numerous));
    await shows(10_000);
    drawn.mockClear();
    rerender(table(numerous.map((row) => (row.name === 's00003' ? { ...row, size: -1 } : row))));
    await until(() => screen.getByText('-1'));
    expect(drawn.mock.calls).toEqual([['s00003']]);
  });

  it('exposes its sort order and requests the opposite direction on click', async () => {
    const onSort = vi.fn();
    render(table(numerous, { column: 'name', direction: 'ascending' }, onSort));
    const header = screen.getByRole('columnheader', { name: 'Name' });
    expect(header.getAttribute('aria-sort')).toBe('ascending');
    await userEvent.click(screen.getByRole('button', { name: 'Name' }));
    expect(onSort).toHaveBeenCalledWith({ column: 'name', direction: 'descending' });
  });

  it('scrolls to the top when the sort changes, but not when rows are added', async () => {
    const { rerender } = render(table(numerous));
    await shows(10_000);
    const grid = screen.getByRole('grid');
    grid.scrollTop = 4_000;
    rerender(table([...numerous, { name: 's10000', size: 0 }]));
    await shows(10_001);
    expect(grid.scrollTop).toBe(4_000);
    rerender(table(numerous, { column: 'name', direction: 'descending' }));
    await shows(10_000);
    expect(grid.scrollTop).toBe(0);
  });

  it('has one tab stop for all rows, moves with j and k and opens with Enter', async () => {
    render(table(numerous));
    await shows(10_000);
    const opened = vi.fn((event: Event) => {
      event.preventDefault();
    });
    document.addEventListener('click', opened);
    const rows = () => screen.getAllByRole('row').filter((row) => row.hasAttribute('data-row'));
    expect(rows().filter((row) => row.tabIndex === 0)).toHaveLength(1);
    rows()[0]!.focus();
    await userEvent.keyboard('jjk');
    expect(document.activeElement?.getAttribute('data-row')).toBe('s00001');
    await userEvent.keyboard('{Enter}');
    expect(opened.mock.calls[0]![0].target).toMatchObject({ hash: '#/streams/s00001' });
    document.removeEventListener('click', opened);
  });

  it("follows a row's link when the row is clicked anywhere", () => {
    render(table(numerous.slice(0, 2)));
    const opened = vi.fn((event: Event) => {
      event.preventDefault();
    });
    const link = screen.getByRole('link', { name: 's00001' });
    link.addEventListener('click', opened);
    fireEvent.click(screen.getByText('1'));
    expect(opened).toHaveBeenCalledTimes(1);
  });

  it('shows its empty state', () => {
    render(table([]));
    expect(screen.getByText('none')).toBeDefined();
  });
});

it('a long table does not say that nothing matches while it filters rows that have just arrived', async () => {
  const name = (row: Row) => row.name;
  const filtered = (rows: readonly Row[]) => (
    <DataTable {...table(rows).props} filter="s05999" filterText={name} empty="Nothing matches" />
  );
  const { rerender } = render(filtered(numerous.slice(0, 100)));
  await screen.findByText('Nothing matches');
  rerender(filtered(numerous.slice(0, 6000)));
  expect(screen.queryByText('Nothing matches')).toBeNull();
  await screen.findByText('s05999');
});
