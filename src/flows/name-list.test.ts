import { expect, it } from 'vitest';
import { nameList } from './name-list';

it('lists names up to the limit and counts the rest', () => {
  expect(nameList(['n1', 'n2'], 2)).toBe('n1 and n2');
  expect(nameList(['n1', 'n2', 'n3', 'n4'], 2, 'or')).toBe('n1, n2 or +2');
});

it('escapes hidden characters', () => {
  expect(nameList(['n\u200b1'], 2)).toBe('n\\u200b1');
});
