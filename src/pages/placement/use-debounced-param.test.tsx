// @vitest-environment jsdom
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useDebouncedParam } from './use-debounced-param.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function start() {
  const written: string[] = [];
  const hook = renderHook(({ text }) => useDebouncedParam(text, Number, String, (next) => written.push(next)), {
    initialProps: { text: '1' },
  });
  return {
    written,
    shown: () => hook.result.current[0],
    press: (value: number) => act(() => hook.result.current[1](value)),
    address: (text: string) => hook.rerender({ text }),
    rest: () => act(() => void vi.advanceTimersByTime(300)),
  };
}

describe('a value changed by key presses', () => {
  it('is shown immediately and written once, after the key presses stop', () => {
    const { press, shown, rest, written } = start();
    for (const value of [2, 3, 4]) {
      press(value);
      expect(shown()).toBe(value);
    }
    expect(written).toEqual([]);
    rest();
    expect(written).toEqual(['4']);
  });

  it('follows an external URL change', () => {
    const { address, shown } = start();
    address('7');
    expect(shown()).toBe(7);
  });

  it('is not written over an external URL change that came after the key press', () => {
    const { press, address, rest, shown, written } = start();
    press(2);
    address('7');
    rest();
    expect(shown()).toBe(7);
    expect(written).toEqual([]);
  });

  it('is still written if an older URL of its own arrives after the key press', () => {
    const { press, address, rest, written } = start();
    press(2);
    rest();
    press(3);
    address('2');
    rest();
    expect(written).toEqual(['2', '3']);
  });

  it('does not revert to an older URL that it wrote itself', () => {
    const { press, rest, address, shown } = start();
    press(2);
    rest();
    press(3);
    address('2');
    expect(shown()).toBe(3);
  });
});
