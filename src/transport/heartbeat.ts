import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ServerLink } from './link.ts';
import { onSilence } from './silence.ts';

/** A link becomes stale when a PING gets no response for this long (ms). */
const staleAfter: DurationMs = 2000;
/** A stale link is dropped after this much longer without a response (ms). */
const givenUpAfter: DurationMs = 3000;

export interface HeartbeatHandler {
  answered(): void;
  stale(): void;
  givenUp(): void;
}

/** Checks whether a link's server still responds. Otherwise a half-open link looks healthy for minutes. */
export class Heartbeat {
  #probe: Promise<DurationMs | null> | null = null;
  #cancel: () => void = () => undefined;
  #stopped = false;

  constructor(
    private readonly link: ServerLink,
    private readonly clock: Clock,
    private readonly interval: DurationMs,
    private readonly handler: HeartbeatHandler,
  ) {
    this.#wait();
  }

  stop(): void {
    this.#stopped = true;
    this.#cancel();
  }

  /** Round-trip time, or `null` once the link is dropped. Concurrent callers share one PING. */
  probe(): Promise<DurationMs | null> {
    this.#cancel();
    this.#probe ??= this.#ping().finally(() => {
      this.#probe = null;
      if (!this.#stopped) this.#wait();
    });
    return this.#probe;
  }

  #wait(): void {
    this.#cancel = this.clock.after(this.interval, () => void this.probe());
  }

  #ping(): Promise<DurationMs | null> {
    const { clock, link } = this;
    const sentAt = clock.now();
    return new Promise((resolve) => {
      let cancel: () => void = () => undefined;
      const end = (result: DurationMs | null) => {
        cancel();
        resolve(result);
      };
      cancel = onSilence(link, clock, sentAt, staleAfter, () => {
        if (!this.#stopped) this.handler.stale();
        cancel = onSilence(link, clock, sentAt, givenUpAfter, () => {
          end(null);
          if (!this.#stopped) this.handler.givenUp();
        });
      });
      link.ping().then(
        () => {
          if (!this.#stopped) this.handler.answered();
          end(clock.now() - sentAt);
        },
        () => end(null),
      );
    });
  }
}
