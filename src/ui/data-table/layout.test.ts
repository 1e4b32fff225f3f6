import { expect, test } from 'vitest';
import type { Column } from './column';
import { arrange } from './layout';

const columns: readonly Column<null>[] = [
  { id: 'name', header: 'Name', width: 'minmax(50rem, 2fr)', cell: () => null },
  { id: 'tags', header: 'Tags', width: '12.5rem', priority: 3, isOptional: true, cell: () => null },
];
const shownAt = (width: number) => arrange(columns, width).line1.map(({ id }) => id);

test('an optional column is shown only while all columns fit', () => {
  expect(shownAt(1000)).toEqual(['name', 'tags']);
  expect(shownAt(999)).toEqual(['name']);
});
