// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { RangeStep } from '#domain/messages/reading/message-search.ts';
import type { Count } from '#domain/base/count.ts';
import { serverMs } from '#domain/base/time.ts';
import { onlyMessage } from '#domain/cluster/model/identity.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { PageLoadError } from './use-paged.ts';
import { useRangeRun, type RangeTask } from './use-range-run.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function start() {
  vi.useFakeTimers();
  const asked: { from: Count; answer: (step: Result<RangeStep, PageLoadError>) => void }[] = [];
  const task: RangeTask<RangeStep, null> = {
    range: { from: 1, to: 30 },
    nothing: null,
    merge: () => null,
    isFull: () => false,
    step: (from) => new Promise((answer) => void asked.push({ from, answer })),
  };
  const { result } = renderHook(() => useRangeRun(() => task));
  const answer = async (step: Result<RangeStep, PageLoadError>, ms = 250) => {
    await act(() => Promise.resolve(asked.at(-1)?.answer(step)));
    await act(() => vi.advanceTimersByTimeAsync(ms));
  };
  return { result, asked, answer };
}

const createdAt = (at: number) => ({ ...onlyMessage(1, serverMs(at)), created: serverMs(at) });
const upTo = (next: number, restMs = 0, identity = createdAt(1000)) =>
  ok({ next, messages: 10, bytes: 0, expired: 0, usedReplicas: false, isReplaced: false, restMs, identity });

it('does not go on in another stream of the same name', async () => {
  const { result, answer } = start();
  await answer(upTo(11));
  await answer(upTo(21, 0, createdAt(9000)));
  expect(result.current).toMatchObject({ state: 'replaced', progress: { next: 11 } });
});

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

it('shows a step at once, and then rests for as long as the step says', async () => {
  const { result, asked, answer } = start();
  await answer(upTo(11), 0);
  expect(asked).toHaveLength(2);
  await answer(upTo(21, 2000), 1999);
  expect([asked.length, result.current]).toMatchObject([2, { restMs: 2000, progress: { next: 21 } }]);
  await act(() => vi.advanceTimersByTimeAsync(1));
  expect(asked).toHaveLength(3);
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
