// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { RangeStep } from '../../domain/messages/reading/message-search';
import type { Count } from '../../domain/base/count';
import { err, ok, type Result } from '../../lib/result';
import type { PageLoadError } from './use-paged';
import { useRangeRun } from './use-range-run';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function start() {
  vi.useFakeTimers();
  const asked: { from: Count; answer: (step: Result<RangeStep, PageLoadError>) => void }[] = [];
  const { result } = renderHook(() =>
    useRangeRun<RangeStep, null>(() => ({
      ...{ range: { from: 1, to: 30 }, nothing: null, merge: () => null, isFull: () => false },
      step: (from) => new Promise((answer) => void asked.push({ from, answer })),
    })),
  );
  const answer = (step: Result<RangeStep, PageLoadError>, ms = 250) =>
    act(async () => {
      asked.at(-1)?.answer(step);
      await vi.advanceTimersByTimeAsync(ms);
    });
  return { result, asked, answer };
}

const upTo = (next: number, rest: Partial<RangeStep> = {}) =>
  ok({ next, messages: 10, bytes: 0, expired: 0, isReplaced: false, ...rest });

it('neither skips nor repeats a message after a stop or a failure', async () => {
  const { result, asked, answer } = start();
  await answer(upTo(11));
  act(() => result.current.stop());
  await answer(upTo(21));
  expect(result.current).toMatchObject({ state: 'stopped', progress: { next: 11 } });
  act(() => result.current.resume());
  await answer(err({ kind: 'silent' }));
  expect(result.current).toMatchObject({ state: 'failed', failure: { kind: 'silent' } });
  act(() => result.current.resume());
  await answer(upTo(21));
  await answer(upTo(31));
  expect(asked.map(({ from }) => from)).toEqual([1, 11, 11, 11, 21]);
  expect(result.current).toMatchObject({ state: 'done', progress: { messages: 30 }, failure: null });
});

it('takes at most four steps a second, and pauses after a million messages', async () => {
  const { result, asked, answer } = start();
  await answer(upTo(11), 249);
  expect(asked).toHaveLength(1);
  await act(() => vi.advanceTimersByTimeAsync(1));
  await answer(upTo(21, { messages: 999_990 }));
  expect([asked.length, result.current.state]).toEqual([2, 'paused']);
});
