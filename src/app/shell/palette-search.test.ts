import { describe, expect, it } from 'vitest';
import type { PaletteEntry } from './palette-entries.ts';
import { searchPalette } from './palette-search.ts';

const entry = (text: string, within = 'APP'): PaletteEntry => ({
  id: text,
  text,
  detail: '',
  within,
  href: `#/${text}`,
});
const entries = [entry('KV_orders'), entry('ORDERS_2', 'SHOP'), entry('ORDERS'), entry('jobs'), entry('purged')];
const action = (label: string) => ({
  label,
  targets: entries,
  href: (index: number) => `${entries[index]!.href}?action=${label}`,
});
const index = { entries, actions: ['Purge…', 'Step down leader…', '清除消息…'].map(action) };
const found = (query: string, here = '#/') => searchPalette(index, query, here, 10).shown.map(({ text }) => text);

describe('the command palette', () => {
  it('ranks the very name first, then names that start with the query', () => {
    expect(found('orders')).toEqual(['ORDERS', 'ORDERS_2', 'KV_orders']);
  });
  it('offers a search of the messages only for what names nothing', () => {
    const last = (query: string) =>
      searchPalette({ ...index, searches: [entry('search')] }, query, '#/', 10).shown.at(-1);
    expect([last('order-4711')?.text, last('orders_2')?.text]).toEqual(['search', 'ORDERS_2']);
  });
  it('also finds a stream by its account', () => {
    expect(found('shop orders')).toEqual(['ORDERS_2']);
  });
  it('shows the first few entries and no action for an empty query, and counts the rest', () => {
    expect(searchPalette(index, '', '#/', 3).more).toBe(2);
  });
  it('finds nothing when no name matches', () => {
    expect(found('zzz')).toEqual([]);
    expect(found('purge zzz')).toEqual([]);
  });
  it.each(['purge orders', 'orders purge', 'PUR  ORDERS'])('finds an action with its target for "%s"', (query) => {
    expect(found(query)).toEqual(['Purge… ORDERS', 'Purge… ORDERS_2', 'Purge… KV_orders']);
    expect(searchPalette(index, query, '#/', 1).shown[0]!.href).toBe('#/ORDERS?action=Purge…');
  });
  it('finds an action by several of its words, and in Chinese', () => {
    expect(found('step down jobs')).toEqual(['Step down leader… jobs']);
    expect(found('消息 jobs')).toEqual(['清除消息… jobs']);
  });
  it('lists a name before an action, and the actions of the current page before others', () => {
    expect(found('purge', '#/jobs/messages?seq=4').slice(0, 2)).toEqual(['purged', 'Purge… jobs']);
    expect(found('step', '#/ORDERS_2')[0]).toBe('Step down leader… ORDERS_2');
  });
  it('keeps room for the manual below the actions, but not for a name', () => {
    const texts = (query: string) =>
      searchPalette({ ...index, manual: [entry('Section')] }, query, '#/', 3).shown.map(({ text }) => text);
    expect(texts('step')).toEqual(['Step down leader… KV_orders', 'Step down leader… ORDERS_2', 'Section']);
    expect(texts('jobs')).toEqual(['jobs']);
  });
  it('does not take two letters for an action', () => {
    expect(found('pu')).toEqual(['purged']);
  });
});
