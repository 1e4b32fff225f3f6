// @vitest-environment jsdom
import { cleanup, render } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { loadEnglishMessages } from '#testing/messages.ts';
import { DifferenceView } from './difference-view.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const show = (before: readonly string[], after: readonly string[]) =>
  render(<DifferenceView titles={['a', 'b']} before={before} after={after} isStructure={false} />).container;

it.each([
  [10, 120, '9 more lines'],
  [2, 500, '100 more changes'],
])('with every %ith of 1,200 lines changed, shows %i changes and then "%s"', (every, shown, rest) => {
  const lines = (value: string) => Array.from({ length: 1200 }, (_, at) => `k${at}: ${at % every === 0 ? value : ''}`);
  const view = show(lines('old'), lines('new'));
  expect([view.querySelectorAll('ins').length, view.querySelector('tbody > :last-child')?.textContent]).toEqual([
    shown,
    rest,
  ]);
});

it('shows the first and the last change of a long line', () => {
  const filler = ' x'.repeat(2000);
  const view = show([`A${filler} admin=false`], [`B${filler} admin=true`]);
  expect(view.querySelector('ins')?.textContent).toMatch(/^B .*….* admin=true$/);
});
