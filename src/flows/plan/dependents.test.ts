import { expect, it } from 'vitest';
import { narrowingOf } from './dependents.ts';

const consumers = [
  { name: 'all', filters: [] },
  { name: 'b', filters: ['a.b'] },
  { name: 'both', filters: ['a.b', 'a.c'] },
  { name: 'elsewhere', filters: ['z'] },
];
const change = (before: readonly string[], after: readonly string[]) => [
  { field: 'subjects', before: JSON.stringify(before), after: JSON.stringify(after), isFinal: false },
];

it.each([
  [['a.>'], ['a.c'], ['a.>'], ['b']],
  [['a.b', 'a.c'], ['x'], ['a.b', 'a.c'], ['b', 'both']],
  [['a.b'], ['a.*'], [], []],
])('from %j to %j gives up %j, and leaves %j with nothing', (before, after, dropped, starved) => {
  expect(narrowingOf(change(before, after), { copies: [], consumers })).toEqual({ dropped, starved, unsourced: [] });
});

it('does not take consumers that are unread for none', () => {
  expect(narrowingOf(change(['a.>'], ['x']), { copies: [], consumers: null }).starved).toBeUndefined();
});

it('does not know who is left with nothing where subjects are transformed', () => {
  expect(narrowingOf(change(['a.>'], ['x']), { copies: [], consumers, hasTransform: true }).starved).toBeUndefined();
});
