// @vitest-environment jsdom
import { cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { localMs } from '#domain/base/time.ts';
import { useFindingsWatchdog } from './use-findings-watchdog.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

it.each([
  ['is live without findings', null, { state: 'live' }, 1],
  ['has findings', { count: 0 } as ClusterRow['problems'], { state: 'live' }, 0],
  ['is not live', null, { state: 'stale', asOf: localMs(0), reason: '' }, 0],
] as const)('counts the reloads, after a minute, of a wall that %s', async (_, problems, liveness, reloads) => {
  vi.useFakeTimers();
  const reload = vi.fn(() => Promise.resolve());
  renderHook(() => useFindingsWatchdog({ problems }, liveness, reload));
  await vi.advanceTimersByTimeAsync(59_000);
  expect(reload).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1000);
  expect(reload).toHaveBeenCalledTimes(reloads);
});
