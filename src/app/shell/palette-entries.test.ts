import { describe, expect, it } from 'vitest';
import { matchEntries, type PaletteEntry } from './palette-entries';

const entry = (text: string, account = 'APP'): PaletteEntry => ({
  id: text,
  text,
  href: `#/${text}`,
  what: { kind: 'stream', account },
});
const entries = [entry('KV_orders'), entry('ORDERS'), entry('ORDERS_2', 'SHOP'), entry('jobs')];
const found = (wish: string, maximum = 10) => matchEntries(entries, wish, maximum).shown.map(({ text }) => text);

describe('the command palette', () => {
  it('ranks names that start with the query first', () => {
    expect(found('ord')).toEqual(['ORDERS', 'ORDERS_2', 'KV_orders']);
  });
  it('also finds a stream by its account', () => {
    expect(found('shop orders')).toEqual(['ORDERS_2']);
  });
  it('shows the first few entries for an empty query and counts the rest', () => {
    expect(matchEntries(entries, '', 3)).toMatchObject({ more: 1 });
  });
  it('finds nothing when no name matches', () => {
    expect(found('zzz')).toEqual([]);
  });
});
