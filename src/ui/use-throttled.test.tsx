// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useThrottled } from './use-throttled.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function start(pause: number) {
  const shown: string[] = [];
  const { rerender } = renderHook(
    ({ value, pause: now }) => {
      shown.push(useThrottled(value, now));
    },
    { initialProps: { value: 'a', pause } },
  );
  const after = (ms: number) => act(() => void vi.advanceTimersByTime(ms));
  return { say: (value: string, now = pause) => rerender({ value, pause: now }), after, now: () => shown.at(-1) };
}

describe('a throttled value', () => {
  it('shows the initial value and the first change immediately', () => {
    const { say, after, now } = start(1_000);
    expect(now()).toBe('a');
    say('b');
    after(1);
    expect(now()).toBe('b');
  });

  it('batches rapid changes and shows the last one after the interval', () => {
    const { say, after, now } = start(1_000);
    say('b');
    after(1);
    for (const value of ['c', 'd', 'e']) {
      say(value);
      after(300);
      expect(now()).toBe('b');
    }
    after(100);
    expect(now()).toBe('e');
  });

  it('passes the value through if the interval is zero', () => {
    const { say, now } = start(0);
    say('b');
    expect(now()).toBe('b');
    say('c');
    expect(now()).toBe('c');
  });

  it('never reverts to an older value when throttling starts', () => {
    const { say, after, now } = start(0);
    say('b');
    say('c', 1_000);
    expect(now()).toBe('b');
    after(1);
    expect(now()).toBe('c');
  });
});
