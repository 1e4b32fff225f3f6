import { startTransition, useEffect, useRef, useState } from 'react';

/**
 * A value that changes at most once in so many milliseconds: the first change at once, those that come on its heels
 * together. With 0 it is the value itself.
 */
export function useThrottled<Value>(value: Value, intervalMs: number): Value {
  const [taken, take] = useState({ value });
  const next = useRef(0);
  if (intervalMs === 0 && taken.value !== value) take({ value });
  useEffect(() => {
    if (intervalMs === 0 || taken.value === value) return;
    const timer = setTimeout(
      () => {
        next.current = performance.now() + intervalMs;
        startTransition(() => take({ value }));
      },
      Math.max(next.current - performance.now(), 0),
    );
    return () => clearTimeout(timer);
  }, [value, taken, intervalMs]);
  return taken.value;
}
