import type { Clock } from '#domain/base/clock.ts';
import { localMs } from '#domain/base/time.ts';

/** The real clock of this browser or process. */
export function systemClock(): Clock {
  return {
    now: () => localMs(Date.now()),
    after(delay, run) {
      const timer = setTimeout(run, delay);
      return () => clearTimeout(timer);
    },
    random: () => Math.random(),
  };
}
