import * as v from 'valibot';
import { expect, it } from 'vitest';
import { wallAddress, wallDraftSchema } from './walls.ts';

it.each([
  ['', true],
  ['pages=lag,events&rotate=30s&scale=1.2&lang=zh-CN&tz=Etc/GMT%2B5', true],
  ['scale=1&wall=other', false],
  ['scale=1#code=x', false],
  ['scale=1&', false],
  ['tz=<b>', false],
  [`tz=${'a'.repeat(400)}`, false],
])('the query "%s" is accepted: %s', (query, isAccepted) => {
  expect(v.is(wallDraftSchema, { name: 'Lobby', query })).toBe(isAccepted);
});

it.each(['', '  ', 'n'.repeat(61)])('the name "%s" is refused', (name) => {
  expect(v.is(wallDraftSchema, { name, query: '' })).toBe(false);
});

it('an address has only the parts that it needs', () => {
  expect(wallAddress('wall.html', null, '')).toBe('wall.html');
  expect(wallAddress('wall.html', null, 'scale=1.2')).toBe('wall.html?scale=1.2');
  expect(wallAddress('wall.html', 'a1', 'scale=1.2', 'c')).toBe('wall.html?wall=a1&scale=1.2#code=c');
});
