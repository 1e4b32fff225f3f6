// @vitest-environment jsdom
import { act, renderHook } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { useClusterList } from './use-cluster-list.ts';

it('shows no cluster as healthy once a frozen service has left the list unconfirmed', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const eu = { id: 'eu', label: 'eu', name: 'C1', key: 'C1', isConnected: true, mark: 'ok', problems: 0 };
  const reply = { json: () => Promise.resolve([eu]) };
  let thaw: (late: typeof reply) => void = () => undefined;
  const frozen = new Promise((resolve) => (thaw = resolve));
  vi.stubGlobal('fetch', vi.fn().mockResolvedValueOnce(reply).mockReturnValue(frozen));
  const { result, unmount } = renderHook(() => useClusterList());
  await act(() => vi.advanceTimersByTimeAsync(4000));
  expect(result.current).toEqual({ clusters: [eu], isStale: false });
  await act(() => vi.advanceTimersByTimeAsync(4000));
  expect(result.current).toEqual({ clusters: [{ ...eu, mark: 'unknown', problems: null }], isStale: true });
  await act(async () => {
    thaw(reply);
    await vi.advanceTimersByTimeAsync(0);
  });
  expect(result.current).toEqual({ clusters: [eu], isStale: false });
  unmount();
});
