import { expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import { nameList } from './name-list.ts';

it('lists names up to the limit and counts the rest', async () => {
  const t = await englishTranslator();
  expect(nameList(t, ['n1', 'n2'], 2)).toBe('n1 and n2');
  expect(nameList(t, ['n1', 'n2', 'n3', 'n4'], 2, 'or')).toBe('n1, n2 or 2 more');
});

it('escapes hidden characters', async () => {
  const t = await englishTranslator();
  expect(nameList(t, ['n\u200b1'], 2)).toBe('n\\u200b1');
});
