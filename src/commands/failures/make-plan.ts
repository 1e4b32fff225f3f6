import { accountInKey, type ConsumerKey } from '#domain/base/ids.ts';
import { isOpen } from '#domain/cluster/model/failure-state.ts';
import { basisOf } from '#domain/failures/agreement.ts';
import type { DirectOffer, ResendChoices, ResendPlan, ResendError } from '#domain/failures/resend.ts';
import { countPlan, type PlannedMessage } from '#domain/failures/resend-plan.ts';
import type { DestinationConsumer } from '#domain/failures/routing.ts';
import { isDueForRemoval, isUnsent } from '#domain/failures/tracked-message.ts';
import { ok, type Result } from '#lib/result.ts';
import type { FailureHost, PipelineDeps } from '#commands/deps.ts';
import { Destinations } from './destinations.ts';
import type { DraftState } from './drafts.ts';
import type { WorkerWatch } from './workers.ts';

export interface PlanContext {
  readonly deps: PipelineDeps;
  readonly host: FailureHost;
  readonly workers: WorkerWatch;
}

/** Works out who would get each message now, and by which way. It changes nothing. */
export async function makePlan(
  { deps, host, workers }: PlanContext,
  { items, sentAlready }: Extract<DraftState, { readonly kind: 'read' }>,
  choices: ResendChoices,
): Promise<Result<ResendPlan, ResendError>> {
  const destinations = new Destinations(deps, host);
  const planned: PlannedMessage[] = [];
  const tracked = items.flatMap(({ message }) => ('id' in message ? [message] : []));
  const consumers = new Map<ConsumerKey, DestinationConsumer | undefined>();
  for (const { message, subject, demand } of items) {
    if ('id' in message && isDueForRemoval(message) && !isUnsent(message) && !isOpen(message.state)) continue;
    const route = subject === undefined ? ok('gone' as const) : await destinations.routeOf(message, subject, demand);
    if (!route.ok) return route;
    planned.push({ message, route: route.value });
    if (message.consumer !== null && typeof route.value !== 'string' && !consumers.has(message.consumer))
      consumers.set(
        message.consumer,
        route.value.destination.consumers.find(({ key }) => key === message.consumer),
      );
  }

  // The first count only finds the consumers whose workers have to be looked at.
  const offers = new Map<ConsumerKey, DirectOffer>();
  const count = () => countPlan(planned, choices, host.ledger, (key) => offers.get(key) ?? { kind: 'watching' });
  const first = count();
  for (const { consumer: key, messages } of first.direct.slice(0, maxWatchedConsumers)) {
    const consumer = consumers.get(key);
    if (consumer && messages > 0) offers.set(key, await workers.of(key).offer(consumer));
  }
  for (const { consumer } of first.direct.slice(maxWatchedConsumers)) offers.set(consumer, { kind: 'cannotWatch' });

  const accounts = new Set([...new Set(items.map(({ message }) => message.stream))].map(accountInKey));
  const withOutcome = (outcome: string) => tracked.filter(({ attempt }) => attempt?.outcome === outcome).length;
  const counts = offers.size === 0 ? first : count();
  const plan = {
    ...counts,
    skipped: { ...counts.skipped, ...(sentAlready > 0 && { sentAlready }) },
    inDoubt: withOutcome('inDoubt'),
    mayRepeat: withOutcome('unknown'),
    dueRemovals: tracked.filter(isDueForRemoval).length,
    needsConnection: [...accounts].filter((account) => deps.senders.own(account) === null),
  };
  // A range that is read again may be that of a new stream of the same name.
  const replayedTo = items.findLast(({ message }) => !('id' in message))?.message.time;
  return ok({ ...plan, basis: basisOf(plan, replayedTo) });
}

/** Each takes a subscription, and requests to all servers. */
const maxWatchedConsumers = 20;
