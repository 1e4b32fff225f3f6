import { startTransition, useEffect, useRef, useState } from 'react';

/**
 * Throttles a value to one change per `intervalMs`. The first change applies immediately; those that follow are
 * batched. 0 disables throttling.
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
