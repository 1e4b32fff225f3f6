import { expect, it } from 'vitest';
import type { PatchMessage } from '#engine/protocol.ts';
import { RowStore } from './row-store.ts';

it('keeps the values of a long list, and holds those that neighbours have in common once', () => {
  const rows = Array.from({ length: 2000 }, (_, index) => ({
    name: `device-${index}`,
    trend: { rate: index % 10 === 0 ? 1 : null },
    ...(index % 3 === 0 && { leader: 'n1' }),
  }));
  const store = new RowStore<'consumerList'>();
  const changed = rows.map((row, handle) => ({ handle, row: structuredClone(row) }));
  store.apply({ epoch: 1, seq: 1, rows: changed, gone: [], last: true } as unknown as PatchMessage);
  const kept = store.listing.getState().rows;
  expect(kept).toStrictEqual(rows);
  expect(kept[1999]?.trend).toBe(kept[1991]?.trend);
});
