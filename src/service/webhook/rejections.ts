import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { DeliveryFailure } from '#domain/session/installation/webhook-status.ts';
import type { WebhookMessage } from './message.ts';

/** The pause after a failure doubles from the first to the longest (ms). */
const pause = { first: 1000, longest: 60_000 } as const satisfies Record<string, DurationMs>;
/** How long a message is still tried once the receiver has accepted another instead (ms). */
const giveUpAfter: DurationMs = 3_600_000;
/** These are about the address, the authorization or the receiver's state, so any other message would get them too. */
const receiverStatuses = [401, 404, 405, 407, 408, 410, 429, 502, 503, 504];

export function pauseAfter(failures: number): DurationMs {
  return Math.min(pause.first * 2 ** (failures - 1), pause.longest);
}

/** Whether the failure may be due to the message. That includes a firewall's 403 and a parser's 500. */
export function isRejection(failure: DeliveryFailure): boolean {
  return failure.kind === 'status' && !receiverStatuses.includes(failure.status);
}

interface Rejected {
  readonly times: number;
  readonly at: LocalMs;
  /** Since when it is known that the receiver accepts others. */
  readonly aloneSince: LocalMs | null;
}

/** Gives each rejected message a pause of its own, during which the others pass it. */
export class Rejections {
  readonly #rejected = new WeakMap<WebhookMessage, Rejected>();

  note(message: WebhookMessage, now: LocalMs, lastSuccess: number | null): 'tryAgain' | 'giveUp' {
    const before = this.#rejected.get(message);
    const wasPassed = before !== undefined && lastSuccess !== null && lastSuccess > before.at;
    const aloneSince = before?.aloneSince ?? (wasPassed ? now : null);
    this.#rejected.set(message, { times: (before?.times ?? 0) + 1, at: now, aloneSince });
    return aloneSince !== null && now - aloneSince >= giveUpAfter ? 'giveUp' : 'tryAgain';
  }

  /** The message whose turn it is: the oldest of those that were rejected least. An end never passes its start. */
  next(waiting: readonly WebhookMessage[], now: LocalMs): WebhookMessage | undefined {
    const timesOf = (message: WebhookMessage) => this.#rejected.get(message)?.times ?? 0;
    return waiting
      .filter((message) => message === waiting.find(({ incident }) => incident === message.incident))
      .filter((message) => !this.#isPausing(message, now))
      .sort((a, b) => timesOf(a) - timesOf(b))[0];
  }

  #isPausing(message: WebhookMessage, now: LocalMs): boolean {
    const rejected = this.#rejected.get(message);
    return rejected !== undefined && Math.abs(now - rejected.at) < pauseAfter(rejected.times);
  }
}
