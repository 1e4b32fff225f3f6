import type { Cancel, Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';
import type { Delivery, DeliveryFailure } from '../../domain/session/installation/webhook-status';
import type { WebhookMessage } from './message';

export const maxWaiting = 200;
/** The pause after a failure doubles from the first to the longest (ms). */
const pause = { first: 1000, longest: 60_000 } as const satisfies Record<string, DurationMs>;

export interface OutboxDeps {
  readonly clock: Clock;
  /** Resolves with `null` if the message was delivered. */
  readonly send: (message: WebhookMessage) => Promise<DeliveryFailure | null>;
  /** Stores `waiting` and `delivery`. Never rejects. */
  readonly save: () => Promise<void>;
  /** Deliveries have begun to fail, fail for another reason, or work again (`null`). */
  readonly onChange: (failure: DeliveryFailure | null) => void;
  readonly onDrop: () => void;
  readonly onError: (error: unknown) => void;
}

/** Delivers messages one at a time and in order, each until the receiver accepts it. */
export class Outbox {
  waiting: readonly WebhookMessage[];
  delivery: Delivery;
  /** Since the service started. */
  readonly attempts = { success: 0, failure: 0 };
  readonly #deps: OutboxDeps;
  #running: Promise<void> | null = null;
  #cancelPause: Cancel | null = null;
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
    if (this.#cancelPause === null) this.resume();
  }

  /** Sends what is waiting, without a pause. */
  resume(): void {
    this.#cancelPause?.();
    this.#cancelPause = null;
    if (this.#running !== null || this.#isStopped || this.waiting.length === 0) return;
    this.#running = this.#sendFirst()
      .catch((error: unknown) => {
        this.#failures += 1;
        this.#deps.onError(error);
      })
      .then(() => {
        this.#running = null;
        if (this.#failures === 0 || this.#isStopped) this.resume();
        else {
          const delay = Math.min(pause.first * 2 ** (this.#failures - 1), pause.longest);
          this.#cancelPause = this.#deps.clock.after(delay, () => this.resume());
        }
      });
  }

  /** Sends a message ahead of the others, and only once. */
  async sendOnce(message: WebhookMessage): Promise<void> {
    if (await this.#attempt(message)) this.resume();
    await this.#deps.save();
  }

  /** Resolves when the attempt in progress has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelPause?.();
    await this.#running;
  }

  async #sendFirst(): Promise<void> {
    // Stored first, so that a crash repeats a message with its id, instead of making another.
    if (this.#failures === 0) await this.#deps.save();
    const [first] = this.waiting;
    if (first === undefined) return;
    const isDelivered = await this.#attempt(first);
    if (isDelivered) this.waiting = this.waiting.filter((message) => message !== first);
    this.#failures = isDelivered ? 0 : this.#failures + 1;
    await this.#deps.save();
  }

  async #attempt(message: WebhookMessage): Promise<boolean> {
    const cause = await this.#deps.send(message);
    const at = this.#deps.clock.now();
    this.attempts[cause === null ? 'success' : 'failure'] += 1;
    const latest = cause === null ? { lastSuccess: at } : { lastFailure: { at, cause } };
    this.delivery = { ...this.delivery, ...latest, isFailing: cause !== null };
    if (JSON.stringify(cause) !== this.#reported) this.#deps.onChange(cause);
    this.#reported = JSON.stringify(cause);
    return cause === null;
  }

  /** The oldest incident that is over goes first, with both messages. The first message may be on its way, and stays. */
  #drop(): void {
    const others = this.waiting.slice(1);
    const ended = new Set(others.filter(({ status }) => status === 'resolved').map(({ incident }) => incident));
    const starts = others.filter(({ status }) => status === 'firing');
    const victim = starts.find(({ incident }) => ended.has(incident)) ?? starts[0] ?? others[0];
    const kept = this.waiting.filter(({ incident }, index) => index === 0 || incident !== victim?.incident);
    this.delivery = { ...this.delivery, dropped: this.delivery.dropped + this.waiting.length - kept.length };
    this.waiting = kept;
    this.#deps.onDrop();
  }
}
