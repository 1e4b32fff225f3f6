// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { maxStepMessages, type RangeStep } from '#domain/messages/reading/message-search.ts';
import type { Count } from '#domain/base/count.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { PageLoadError } from './use-paged.ts';
import { useRangeRun, type RangeTask } from './use-range-run.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function start() {
  vi.useFakeTimers();
  const asked: { from: Count; maxMessages: number; answer: (step: Result<RangeStep, PageLoadError>) => void }[] = [];
  const task: RangeTask<RangeStep, null> = {
    range: { from: 1, to: 30 },
    nothing: null,
    merge: () => null,
    isFull: () => false,
    step: (part) => new Promise((answer) => void asked.push({ ...part, answer })),
  };
  const { result, rerender } = renderHook((isFullSpeed) => useRangeRun(() => task, isFullSpeed), {
    initialProps: false,
  });
  const answer = async (step: Result<RangeStep, PageLoadError>, ms = 250) => {
    await act(() => Promise.resolve(asked.at(-1)?.answer(step)));
    await act(() => vi.advanceTimersByTimeAsync(ms));
  };
  return { result, asked, answer, setFullSpeed: rerender };
}

const load = { responseMs: 1, lastSeq: 30, readingMs: 2, roundTrips: 1 };
const upTo = (next: number) =>
  ok({ next, messages: 10, bytes: 0, expired: 0, usedReplicas: false, isReplaced: false, load });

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

it('rests between steps, until full speed is chosen', async () => {
  const { asked, answer, setFullSpeed } = start();
  await answer(upTo(11), 249);
  expect(asked).toHaveLength(1);
  await act(() => vi.advanceTimersByTimeAsync(1));
  setFullSpeed(true);
  await answer(upTo(21), 0);
  expect(asked.map(({ maxMessages }) => maxMessages)).toEqual([1000, 1250, maxStepMessages]);
});

it('shows a step at once, and says so while it rests long for publishers', async () => {
  const { result, asked, answer, setFullSpeed } = start();
  await answer(upTo(11));
  expect(result.current.isYielding).toBe(false);
  await answer(ok({ ...upTo(21).value, load: { ...load, lastSeq: 31 } }), 1999);
  expect(asked).toHaveLength(2);
  expect(result.current).toMatchObject({ isYielding: true, progress: { next: 21 } });
  setFullSpeed(true);
  expect(result.current.isYielding).toBe(false);
});

it('pauses after five minutes, and counts anew when it is continued', async () => {
  const { result, asked, answer } = start();
  await act(() => vi.advanceTimersByTimeAsync(5 * 60_000));
  await answer(upTo(11));
  expect([asked.length, result.current.state]).toEqual([1, 'paused']);
  act(() => result.current.resume());
  await answer(upTo(21));
  expect(result.current.state).toBe('running');
});
