import type { Clock } from '#domain/base/clock.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';

/** A clock that moves only when the test advances it. */
export interface FakeClock extends Clock {
  /** Advances by this many milliseconds, running due timers in order. */
  advance(ms: number): Promise<void>;
  /** Jumps ahead without running any timers, as a suspended program would see it. */
  jump(ms: number): void;
}

export function fakeClock(start = 1_000_000): FakeClock {
  let now = start;
  let next = 0;
  const timers = new Map<number, { readonly at: number; readonly run: () => void }>();

  function due(limit: number) {
    const waiting = [...timers].filter(([, { at }]) => at <= limit);
    return waiting.sort(([idA, a], [idB, b]) => a.at - b.at || idA - idB)[0];
  }

  return {
    now: (): LocalMs => localMs(now),
    random: () => 1,
    after(delay, run) {
      next += 1;
      const id = next;
      timers.set(id, { at: now + delay, run });
      return () => void timers.delete(id);
    },
    async advance(ms) {
      const limit = now + ms;
      await settle();
      for (let timer = due(limit); timer; timer = due(limit)) {
        timers.delete(timer[0]);
        now = Math.max(now, timer[1].at);
        timer[1].run();
        await settle();
      }
      now = limit;
    },
    jump: (ms) => void (now += ms),
  };
}

/** Lets pending promise callbacks run. */
function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
