import { useEffect, type ReactNode } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import { useNow } from '#ui/use-now.ts';

/** Against burn-in, the picture moves one step round a circle this often (ms). */
const shiftEvery: DurationMs = 5 * 60_000;
const shiftSteps = 8;
/** In pixels. */
const shiftRadius = 3;

/** A screen that is on for months: awake, without a pointer, and never quite in the same place. */
export function Stage({ children }: { readonly children: ReactNode }) {
  useEffect(keepAwake, []);
  const angle = (2 * Math.PI * (Math.floor(useNow() / shiftEvery) % shiftSteps)) / shiftSteps;
  const [left, top] = [Math.cos(angle), Math.sin(angle)].map((part) => Math.round(part * shiftRadius));
  return (
    <div className="fixed inset-0 cursor-none overflow-clip select-none">
      <div className="size-full" data-testid="wall-stage" style={{ translate: `${String(left)}px ${String(top)}px` }}>
        {children}
      </div>
    </div>
  );
}

/** Browsers release the lock whenever the page is hidden, and have none in an insecure context. */
function keepAwake(): () => void {
  let lock: Promise<WakeLockSentinel | null> = Promise.resolve(null);
  const release = () => void lock.then((held) => held?.release());
  const request = () => {
    release();
    if ('wakeLock' in navigator && document.visibilityState === 'visible')
      lock = navigator.wakeLock.request('screen').catch(() => null);
  };
  request();
  document.addEventListener('visibilitychange', request);
  return () => {
    document.removeEventListener('visibilitychange', request);
    release();
  };
}
