import { approximate } from '../base/count';
import type { ConsumerKey } from '../base/ids';
import { chooseWay, waysOf, type RoutedMessage } from './choose-way';
import type { FailureLedger } from './ledger';
import type { DirectOffer, PlannedDirect, PlannedPublishing, ResendChoices, ResendPlan } from './resend';
import type { PublishDestination, PublishRoute } from './routing';
import type { SkipReason } from './tracked-message';

/** A message that has been read for a plan. */
export interface PlannedMessage {
  readonly message: RoutedMessage;
  readonly route: PublishRoute | SkipReason;
  /** Of its subject, headers and body (bytes). */
  readonly size: number;
}

/** What a stream stores with each copy besides, including the headers that Conclave adds (bytes). */
const overhead = 300;

export type PlanCounts = Pick<ResendPlan, 'messages' | 'publishing' | 'direct' | 'skipped' | 'removable'>;

/** Counts who would get what. */
export function countPlan(
  planned: readonly PlannedMessage[],
  { isDirect }: ResendChoices,
  ledger: FailureLedger,
  offerFor: (consumer: ConsumerKey) => DirectOffer,
): PlanCounts {
  const publishing = new Map<PublishDestination, PublishingCount>();
  const direct = new Map<ConsumerKey, { offer: DirectOffer | null; messages: number }>();
  const skipped: Partial<Record<SkipReason, number>> = {};
  const served = new Set<RoutedMessage>();
  const counts = { messages: 0, removable: 0 };
  for (const { message, route, size } of planned) {
    if (served.has(message)) continue;
    const ways = waysOf(message, route, ledger);
    let isOffered = false;
    if (ways.wantsDirect && message.consumer !== null) {
      const wanted = direct.get(message.consumer) ?? { offer: null, messages: 0 };
      direct.set(message.consumer, wanted);
      if (ways.hasDirectSource) {
        wanted.offer ??= offerFor(message.consumer);
        wanted.messages += 1;
      }
      isOffered = wanted.offer?.kind === 'offered';
    }
    const way = chooseWay(ways, isDirect, isOffered);
    if (way !== 'publish' && way !== 'direct') skipped[way] = (skipped[way] ?? 0) + 1;
    else counts.messages += 1;
    if (way !== 'publish' || typeof route === 'string') continue;

    for (const twin of ways.twins) served.add(twin);
    counts.removable += Number(ways.isRemovable);
    const into = publishing.get(route.destination) ?? new PublishingCount(route.destination);
    publishing.set(route.destination, into);
    into.add(size, route.receivers, ways.bystanders);
  }
  return {
    ...counts,
    skipped,
    publishing: [...publishing.values()].map((one) => one.planned),
    direct: [...direct].map(([consumer, { offer, messages }]): PlannedDirect => ({
      consumer,
      messages,
      offer: offer ?? { kind: 'notKept' },
    })),
  };
}

class PublishingCount {
  readonly #receivers = new Map<ConsumerKey, { messages: number; duplicates: number }>();
  #messages = 0;
  #bytes = 0;

  constructor(private readonly destination: PublishDestination) {}

  add(size: number, receivers: PublishRoute['receivers'], bystanders: PublishRoute['receivers']): void {
    this.#messages += 1;
    this.#bytes += size + overhead;
    for (const { key } of receivers) this.#of(key).messages += 1;
    for (const { key } of bystanders) this.#of(key).duplicates += 1;
  }

  get planned(): PlannedPublishing {
    const { stream, copiedTo, config } = this.destination;
    return {
      stream,
      messages: this.#messages,
      receivers: [...this.#receivers].map(([consumer, counts]) => ({ consumer, ...counts })),
      copiedTo,
      isRepublished: config.republish !== null,
      displaces: this.#displaces,
    };
  }

  /** The limit on bytes is converted to messages by the stream's average size. */
  get #displaces(): number {
    const { config, stored } = this.destination;
    const [messages, bytes] = [approximate(stored.messages), approximate(stored.bytes)];
    const beyond = (limit: typeof config.maxMsgs, wanted: number) =>
      limit === 'unlimited' || limit <= 0 ? 0 : Math.max(wanted - approximate(limit), 0);
    const isLimitedBySubject = beyond(config.maxMsgsPerSubject, Infinity) > 0 && !config.discardNewPerSubject;
    const bySubject = isLimitedBySubject ? this.#messages : 0;
    if (config.discard === 'new') return bySubject;
    const byBytes = Math.ceil((beyond(config.maxBytes, bytes + this.#bytes) * messages) / Math.max(bytes, 1));
    return Math.max(bySubject, byBytes, beyond(config.maxMsgs, messages + this.#messages));
  }

  #of(consumer: ConsumerKey) {
    const counts = this.#receivers.get(consumer) ?? { messages: 0, duplicates: 0 };
    this.#receivers.set(consumer, counts);
    return counts;
  }
}
