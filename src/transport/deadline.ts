import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ServerLink } from './link.ts';
import { afterReading, onSilence } from './silence.ts';

/** A shorter hold-up is not made up for (ms). */
const negligible: DurationMs = 100;
/** A server that has just resumed answers the PING before it gets to the request (ms). */
const lastChance: DurationMs = 250;
/** How long a link may be silent after a PING: as long as the request had, within these bounds (ms). */
const minSilence: DurationMs = 1000;
const maxSilence: DurationMs = 2000;

/**
 * The end of a wait for replies, not counting the time in which our own link or process was busy. When the time is up,
 * it sends a PING, whose PONG arrives behind every reply that the connected server has queued for us. If that or the
 * timer was held up, so may the request have been, and the lost time is granted once more.
 */
export class Deadline {
  readonly #startedAt: number;
  #cancel: Cancel = () => undefined;
  #isOver = false;
  #isDue = false;

  constructor(
    private readonly link: ServerLink,
    private readonly clock: Clock,
    private readonly hasReply: () => boolean,
    /** `silent`: the link itself has stopped, so a missing reply proves nothing. */
    private readonly onEnd: (link: 'drained' | 'silent') => void,
  ) {
    this.#startedAt = clock.now();
  }

  /** Sets or changes the time allowed since the start. */
  allow(time: DurationMs): void {
    const left = Math.min(time, Math.max(0, this.#startedAt + time - this.clock.now()));
    if (this.#isOver || (this.#isDue && left === 0)) return;
    this.#cancel();
    this.#isDue = false;
    this.#drainAfter(left, time, (lost) => {
      const more = Math.max(Math.min(lost, time), this.hasReply() ? 0 : lastChance);
      if (more <= negligible) this.onEnd('drained');
      else this.#drainAfter(more, time, () => this.onEnd('drained'));
    });
  }

  cancel(): void {
    this.#isOver = true;
    this.#cancel();
  }

  #drainAfter(delay: DurationMs, allowed: DurationMs, then: (lost: DurationMs) => void): void {
    const { clock, link } = this;
    const dueAt = clock.now() + delay;
    const patience = Math.min(Math.max(allowed, minSilence), maxSilence);
    this.#cancel = afterReading(clock, delay, () => {
      const cancel = onSilence(link, clock, clock.now(), patience, () => this.onEnd('silent'));
      const drained = () => {
        if (this.#isOver || this.#cancel !== cancel) return;
        cancel();
        then(clock.now() - dueAt);
      };
      this.#isDue = true;
      this.#cancel = cancel;
      // It fails only with the link, whose end is reported separately.
      link.ping().then(drained, () => undefined);
    });
  }
}
