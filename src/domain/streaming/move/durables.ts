import type { ChannelSubscription } from '#domain/streaming/system/channel.ts';
import type { ConsumerPlan, MovedDurable } from './move.ts';
import { distinctNames } from './names.ts';
import { lowestLimit } from './target.ts';

/**
 * One consumer for each durable subscription, and one for all members of a durable queue group. `allowed`: the highest
 * `max_ack_pending`, or 0.
 */
export function planConsumers(
  subscriptions: readonly ChannelSubscription[],
  inFlight: ReadonlyMap<string, number>,
  allowed = 0,
): readonly ConsumerPlan[] {
  const durables = new Map<string, Omit<ConsumerPlan, 'consumer'>>();
  for (const { durable, queue, clientId, isOffline, lastSent, pending, maxInFlight, ackWait } of subscriptions) {
    if (durable === null) continue;
    const named = { durable, queue, clientId: queue === null ? clientId : null };
    const others = durables.get(durableIdentity(named));
    durables.set(durableIdentity(named), {
      ...named,
      isOnline: !isOffline || others?.isOnline === true,
      lastSent: Math.max(lastSent, others?.lastSent ?? 0),
      pending: pending + (others?.pending ?? 0),
      maxAckPending: maxInFlight + (others?.maxAckPending ?? 0),
      ackWait: Math.max(ackWait, others?.ackWait ?? 0),
    });
  }
  const sorted = [...durables].sort(([a], [b]) => (a < b ? -1 : 1));
  const names = distinctNames(
    sorted.map(([identity, { durable, queue, clientId }]) => ({
      identity,
      text: `${queue ?? clientId ?? ''}_${durable}`,
    })),
  );
  return sorted.map(([, plan], at) => {
    const consumer = names[at] ?? '';
    const wanted = Math.max(plan.maxAckPending, inFlight.get(consumer) ?? 1);
    return { ...plan, consumer, maxAckPending: lowestLimit(wanted, allowed) };
  });
}

export function durableIdentity({
  durable,
  queue,
  clientId,
}: Pick<ConsumerPlan, 'durable' | 'queue' | 'clientId'>): string {
  return JSON.stringify([durable, queue, clientId]);
}

/** What a durable has been sent, and which of that it has not acknowledged. */
export interface DurablePosition {
  readonly lastSent: number;
  /** Ascending. */
  readonly unacknowledged: readonly number[];
}

/**
 * A consumer starts at the first unacknowledged message. Everything up to `lastAcknowledged` must then be delivered
 * once, to be acknowledged or handed back. `lastAcknowledged` is below `start` if there is no gap in the acks.
 */
export function consumerStart({ lastSent, unacknowledged }: DurablePosition): {
  readonly start: number;
  readonly lastAcknowledged: number;
} {
  const open = new Set(unacknowledged);
  let lastAcknowledged = lastSent;
  while (open.has(lastAcknowledged)) lastAcknowledged -= 1;
  return { start: unacknowledged[0] ?? lastSent + 1, lastAcknowledged };
}

const maxRanges = 50;

/** Of ascending sequences. */
export function rangesText(sequences: readonly number[]): string {
  const ranges: [from: number, to: number][] = [];
  for (const sequence of sequences) {
    const last = ranges.at(-1);
    if (last?.[1] === sequence - 1) last[1] = sequence;
    else ranges.push([sequence, sequence]);
  }
  const texts = ranges.map(([from, to]) => (from === to ? String(from) : `${String(from)}-${String(to)}`));
  return (texts.length > maxRanges ? [...texts.slice(0, maxRanges), '…'] : texts).join(', ');
}

/** Until a durable is sent more, it can only acknowledge. So the same count means the same messages. */
export function isAtPosition(durable: ConsumerPlan, { consumer, lastSent, pending }: MovedDurable): boolean {
  return durable.consumer === consumer && durable.lastSent === lastSent && durable.pending === pending;
}
