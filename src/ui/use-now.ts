import { useSyncExternalStore } from 'react';

/** One clock for the whole page, so that all ages tick together once a second, and only while the page is visible. */
const listeners = new Set<() => void>();
let timer: ReturnType<typeof setInterval> | null = null;
let offset = 0;
let now = currentTime();

/** The time by the engine's clock, which all times from the engine are measured with, in ms since 1970. */
export function currentTime(): number {
  return Date.now() + offset;
}

/** Sets how far the engine's clock is ahead of this browser's (ms). */
export function setClockOffset(ms: number): void {
  if (ms === offset) return;
  offset = ms;
  tick();
}

function tick() {
  now = currentTime();
  for (const listener of listeners) listener();
}

function adjust() {
  const wanted = listeners.size > 0 && document.visibilityState === 'visible';
  if (wanted && timer === null) {
    tick();
    timer = setInterval(tick, 1000);
  } else if (!wanted && timer !== null) {
    clearInterval(timer);
    timer = null;
  }
}

function subscribe(listener: () => void): () => void {
  if (listeners.size === 0) document.addEventListener('visibilitychange', adjust);
  listeners.add(listener);
  adjust();
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) document.removeEventListener('visibilitychange', adjust);
    adjust();
  };
}

/** Returns {@link currentTime}, updated once a second while the page is visible. */
export function useNow(): number {
  return useSyncExternalStore(subscribe, () => now);
}
