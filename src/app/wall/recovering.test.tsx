// @vitest-environment jsdom
import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { loadPageMessages, startI18n } from '#app/i18n/start.ts';
import { Recovering } from './recovering.tsx';
import { Stage } from './stage.tsx';

beforeAll(async () => {
  await startI18n();
  await loadPageMessages();
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('a wall that cannot be drawn says so, and is drawn again by itself', async () => {
  vi.useFakeTimers();
  const draw = vi.fn<() => string>(() => {
    throw new Error('a bug');
  });
  const Picture = () => draw();
  render(
    <Recovering mayReload={false}>
      <Picture />
    </Recovering>,
    { onCaughtError: () => undefined },
  );
  await act(() => vi.advanceTimersByTimeAsync(10_000));
  expect(screen.getByTestId('wall-message').textContent).toContain('NOT LIVEThe wall could not be drawn');
  draw.mockReturnValue('Healthy');
  await act(() => vi.advanceTimersByTimeAsync(10_000));
  expect(document.body.textContent).toBe('Healthy');
});

it('the screen is kept awake again whenever it is shown, and the picture moves', async () => {
  vi.useFakeTimers();
  const request = vi.fn(() => Promise.resolve({ release: () => Promise.resolve() }));
  vi.stubGlobal('navigator', { wakeLock: { request } });
  render(<Stage>wall</Stage>);
  document.dispatchEvent(new Event('visibilitychange'));
  expect(request).toHaveBeenCalledTimes(2);
  const place = () => screen.getByTestId('wall-stage').style.translate;
  const before = place();
  await act(() => vi.advanceTimersByTimeAsync(301_000));
  expect(place()).not.toBe(before);
});
