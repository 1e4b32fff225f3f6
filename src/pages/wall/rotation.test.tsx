// @vitest-environment jsdom
import { act, cleanup, render } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PacingContext, useRotation, useScreenful } from './rotation.ts';
import { screenfulStarts } from './screenfuls.ts';

const pages = ['verdict', 'lag', 'events'] as const;

function Screen({ lagScreenfuls = 1, isPaused = false }) {
  const { page, pacing } = useRotation({ pages, rotate: 20_000 }, isPaused);
  return (
    <PacingContext value={pacing}>
      {page} <List key={page} count={page === 'lag' ? lagScreenfuls : 1} />
    </PacingContext>
  );
}

function List({ count }: { readonly count: number }) {
  return useScreenful(count) + 1;
}

/** What the screen shows, each with the second in which it appeared. */
function watch(container: HTMLElement, seconds: number) {
  const seen: string[] = [];
  let last = '';
  for (let second = 0; second <= seconds; second += 1) {
    if (container.textContent !== last) seen.push(`${String(second)} s: ${container.textContent}`);
    last = container.textContent;
    act(() => void vi.advanceTimersByTime(1000));
  }
  return seen;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

test('shows the pages in turn, and starts again', () => {
  const { container } = render(<Screen />);
  expect(watch(container, 60)).toEqual(['0 s: verdict 1', '20 s: lag 1', '40 s: events 1', '60 s: verdict 1']);
});

test('keeps a page until its list has shown every screenful', () => {
  const { container } = render(<Screen lagScreenfuls={4} />);
  expect(watch(container, 52)).toEqual([
    '0 s: verdict 1',
    ...['20 s: lag 1', '28 s: lag 2', '36 s: lag 3', '44 s: lag 4'],
    '52 s: events 1',
  ]);
});

test('moves on when the list that kept the page has become short', () => {
  const { container, rerender } = render(<Screen lagScreenfuls={9} />);
  watch(container, 45);
  expect(container.textContent).toBe('lag 4');
  rerender(<Screen lagScreenfuls={1} />);
  expect(container.textContent).toBe('events 1');
});

test('stands still during a pause, and then gives the first page its full time', () => {
  const { container, rerender } = render(<Screen />);
  watch(container, 35);
  rerender(<Screen isPaused />);
  expect(watch(container, 100)).toEqual(['0 s: verdict 1']);
  rerender(<Screen />);
  expect(watch(container, 20)).toEqual(['0 s: verdict 1', '20 s: lag 1']);
});

test.each([
  [[], [0]],
  [[50, 50], [0]],
  [
    [50, 50, 1],
    [0, 2],
  ],
  [
    [10, 300, 10],
    [0, 1, 2],
  ],
])('rows of heights %j in a room of 100 start screenfuls at %j', (heights, starts) => {
  expect(screenfulStarts(heights, 100)).toEqual(starts);
});
