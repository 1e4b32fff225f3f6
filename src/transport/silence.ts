import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ServerLink } from './link.ts';

/** A PONG queues behind large replies, so incoming bytes excuse it, but for at most this long (ms). */
const maxPongDelay: DurationMs = 60_000;

/** Like `clock.after`, but first takes in what arrived while the program was busy: timers run before sockets are read. */
export function afterReading(clock: Clock, delay: DurationMs, run: () => void): Cancel {
  let cancel = clock.after(delay, () => {
    cancel = clock.after(0, run);
  });
  return () => cancel();
}

/** For a PING that was sent at `sentAt`: calls `run` once nothing has arrived on the link for a whole `period`. */
export function onSilence(link: ServerLink, clock: Clock, sentAt: number, period: DurationMs, run: () => void): Cancel {
  const watch = (): Cancel => {
    const received = link.receivedCount();
    return afterReading(clock, period, () => {
      if (link.receivedCount() !== received && clock.now() - sentAt < maxPongDelay) cancel = watch();
      else run();
    });
  };
  let cancel = watch();
  return () => cancel();
}
