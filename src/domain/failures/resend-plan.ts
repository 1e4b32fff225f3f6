import type { ConsumerKey } from '#domain/base/ids.ts';
import { chooseWay, waysOf, type RoutedMessage } from './choose-way.ts';
import type { FailureLedger } from './ledger.ts';
import type { DirectOffer, PlannedDirect, PlannedPublishing, ResendChoices, ResendPlan } from './resend.ts';
import type { PublishDestination, PublishRoute } from './routing.ts';
import type { SkipReason } from './tracked-message.ts';

/** A message that has been read for a plan. */
export interface PlannedMessage {
  readonly message: RoutedMessage;
  readonly route: PublishRoute | SkipReason;
}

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
  for (const { message, route } of planned) {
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
    into.add(route.receivers, ways.bystanders);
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

  constructor(private readonly destination: PublishDestination) {}

  add(receivers: PublishRoute['receivers'], bystanders: PublishRoute['receivers']): void {
    this.#messages += 1;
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
    };
  }

  #of(consumer: ConsumerKey) {
    const counts = this.#receivers.get(consumer) ?? { messages: 0, duplicates: 0 };
    this.#receivers.set(consumer, counts);
    return counts;
  }
}
