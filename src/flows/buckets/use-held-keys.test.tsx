// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { useRecount } from './use-held-keys.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

/** Counts the rereads in 15 s, in which a key is written every second and the stream is reported every other. */
function rereadsWith(listed: (second: number) => readonly number[], subjects: (lastSeq: number) => number): number {
  vi.useFakeTimers();
  const reread = vi.fn();
  const { rerender } = renderHook(
    (second: number) => {
      const lastSeq = second - (second % 2);
      const rows = listed(second).map((revision) => ({ revision }));
      useRecount({ subjects: subjects(lastSeq), lastSeq }, rows, reread);
    },
    { initialProps: 10 },
  );
  for (let second = 11; second <= 25; second += 1) {
    act(() => void vi.advanceTimersByTime(1000));
    rerender(second);
  }
  return reread.mock.calls.length;
}

it.each([1, 2, 3])('two keys are read again unless the stream has two, also while one is written: %i', (subjects) => {
  expect(
    rereadsWith(
      (second) => [1, second],
      () => subjects,
    ),
  ).toBe(subjects === 2 ? 0 : 1);
});

it('a list that is only ahead of the stream’s report is not read again', () => {
  expect(
    rereadsWith(
      (second) => Array.from({ length: second + 1 }, (_, at) => at + 1),
      (lastSeq) => lastSeq,
    ),
  ).toBe(0);
});
