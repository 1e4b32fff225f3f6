import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Delivery, DeliveryFailure } from '#domain/session/installation/webhook-status.ts';
import { withTimeout } from '#lib/waiting.ts';
import type { WebhookMessage } from './message.ts';
import type { FailedPost } from './post.ts';
import { isRejection, pauseAfter, Rejections } from './rejections.ts';

export const maxWaiting = 200;
/** How long a message waits for the disk (ms). */
const saveWait: DurationMs = 2000;

export interface OutboxDeps {
  readonly clock: Clock;
  /** Resolves with `null` if the message was delivered. */
  readonly send: (message: WebhookMessage) => Promise<FailedPost | null>;
  /** Stores `waiting` and `delivery`. Never rejects. */
  readonly save: () => Promise<void>;
  /** Deliveries have begun to fail, fail for another reason, or work again (`null`). */
  readonly onChange: (failure: DeliveryFailure | null) => void;
  /** A message or a repetition needs no further attempt. */
  readonly onDone: (message: WebhookMessage) => void;
  readonly onDrop: (reason: 'full' | 'rejected') => void;
  readonly onError: (error: unknown) => void;
}

/** Delivers messages one at a time and in order, except that one which the receiver rejects lets the others pass. */
export class Outbox {
  waiting: readonly WebhookMessage[];
  delivery: Delivery;
  /** Since the service started. */
  readonly attempts = { success: 0, failure: 0 };
  readonly #deps: OutboxDeps;
  readonly #rejections = new Rejections();
  #repeats: readonly WebhookMessage[] = [];
  /** Of the latest attempt, which may not have ended. */
  #sending: WebhookMessage | null = null;
  #running: Promise<void> | null = null;
  #cancelPause: Cancel | null = null;
  /** Consecutive failures that were not due to their message. */
  #failures = 0;
  #reported = JSON.stringify(null);
  #isStopped = false;

  constructor(waiting: readonly WebhookMessage[], delivery: Delivery, deps: OutboxDeps) {
    this.waiting = waiting;
    this.delivery = delivery;
    this.#deps = deps;
  }

  add(messages: readonly WebhookMessage[]): void {
    this.waiting = [...this.waiting, ...messages];
    while (this.waiting.length > maxWaiting) this.#drop();
    this.repeat(this.#repeats);
  }

  /** Replaces the repetitions. They are not stored, and are sent when no other message is due. */
  repeat(messages: readonly WebhookMessage[]): void {
    const superseded = new Set(this.waiting.map(({ incident }) => incident));
    this.#repeats = messages.filter(({ incident }) => !superseded.has(incident));
    if (this.#cancelPause === null) this.resume();
  }

  /** Sends what is due, without a pause. */
  resume(): void {
    this.#cancelPause?.();
    this.#cancelPause = null;
    if (this.#running !== null || this.#isStopped || this.waiting.length + this.#repeats.length === 0) return;
    this.#running = this.#sendNext()
      .catch((error: unknown) => {
        this.#deps.onError(error);
        this.#failures += 1;
        return pauseAfter(this.#failures);
      })
      .then((pause) => {
        this.#running = null;
        if (pause === 0 || this.#isStopped) this.resume();
        else this.#cancelPause = this.#deps.clock.after(pause, () => this.resume());
      });
  }

  /** Sends a message ahead of the others, and only once. */
  async sendOnce(message: WebhookMessage): Promise<void> {
    if ((await this.#attempt(message)) === null) this.resume();
    await this.#save();
  }

  /** Resolves when the attempt in progress has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelPause?.();
    await this.#running;
  }

  /** Resolves with the pause before the next. */
  async #sendNext(): Promise<DurationMs> {
    const owed = this.#rejections.next(this.waiting, this.#deps.clock.now());
    const message = owed ?? this.#repeats[0];
    if (message === undefined) return pauseAfter(1);
    this.#sending = message;
    // Stored first, so that a crash repeats a message with its id, instead of making another.
    if (owed !== undefined && this.#failures === 0) await this.#save();
    const failure = await this.#attempt(message);
    this.#failures = failure === null || isRejection(failure) ? 0 : this.#failures + 1;
    if (failure === null) this.#finish(message);
    else if (isRejection(failure)) this.#setAside(message);
    if (owed !== undefined || this.#repeats.length === 0) await this.#save();
    return failure === null ? 0 : Math.max(pauseAfter(this.#failures || 1), failure.retryAfter ?? 0);
  }

  /** A repetition is not tried again, because the next one follows anyway. */
  #setAside(message: WebhookMessage): void {
    if (this.waiting.includes(message)) {
      if (this.#rejections.note(message, this.#deps.clock.now(), this.delivery.lastSuccess) === 'tryAgain') return;
      this.delivery = { ...this.delivery, dropped: this.delivery.dropped + 1 };
      this.#deps.onDrop('rejected');
    }
    this.#finish(message);
  }

  #finish(message: WebhookMessage): void {
    this.waiting = this.waiting.filter((other) => other !== message);
    this.#repeats = this.#repeats.filter(({ id }) => id !== message.id);
    this.#deps.onDone(message);
  }

  #save(): Promise<unknown> {
    return withTimeout(this.#deps.clock, this.#deps.save(), saveWait);
  }

  async #attempt(message: WebhookMessage): Promise<FailedPost | null> {
    const failure = await this.#deps.send(message);
    const cause = failure?.kind === 'status' ? { kind: failure.kind, status: failure.status } : failure;
    const at = this.#deps.clock.now();
    this.attempts[cause === null ? 'success' : 'failure'] += 1;
    const latest = cause === null ? { lastSuccess: at } : { lastFailure: { at, cause } };
    this.delivery = { ...this.delivery, ...latest, isFailing: cause !== null };
    if (JSON.stringify(cause) !== this.#reported) this.#deps.onChange(cause);
    this.#reported = JSON.stringify(cause);
    return failure;
  }

  /** The oldest incident that is over goes first, with both messages. One that may be on its way stays. */
  #drop(): void {
    const others = this.waiting.filter(({ incident }) => incident !== this.#sending?.incident);
    const ended = new Set(others.filter(({ status }) => status !== 'firing').map(({ incident }) => incident));
    const starts = others.filter(({ status }) => status === 'firing');
    const victim = starts.find(({ incident }) => ended.has(incident)) ?? starts[0] ?? others[0];
    const kept = this.waiting.filter(({ incident }) => incident !== victim?.incident);
    this.delivery = { ...this.delivery, dropped: this.delivery.dropped + this.waiting.length - kept.length };
    this.waiting = kept;
    this.#deps.onDrop('full');
  }
}
