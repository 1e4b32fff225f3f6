/** Fills a NATS Streaming system, through the official client. */
import { waitFor } from '#scripts/cluster/wait.ts';
import { publishOne, subscribe, withClient, type Reachable } from './connection.ts';

export interface DurableName {
  channel: string;
  clientId: string;
  durable: string;
  queue?: string;
  ackWaitSeconds?: number;
}

const maxUnconfirmed = 500;

/**
 * Publishes in order, many at a time, and waits until all are stored.
 * @param dataOf `number` counts from 1; defaults to `<channel> <number>`
 */
export function publishMany(
  system: Reachable,
  channel: string,
  count: number,
  dataOf: (number: number) => string | Uint8Array = (number) => `${channel} ${number}`,
): Promise<void> {
  return withClient(system, undefined, async (client) => {
    let sent = 0;
    const lane = async () => {
      while (sent < count) await publishOne(client, channel, dataOf((sent += 1)));
    };
    await Promise.all(Array.from({ length: maxUnconfirmed }, lane));
  });
}

/**
 * Leaves a new durable, or with `queue` a durable queue group, offline at an exact position. Its `max_inflight` is the
 * number of unacknowledged messages, or 1.
 *
 * A server sends as long as a subscription has room. So without unacknowledged messages, `lastSent` must be the
 * channel's last sequence: publish the rest afterwards.
 */
export async function leaveDurable(
  system: Reachable,
  {
    lastSent,
    unacknowledged = [],
    clientId,
    ...name
  }: DurableName & { lastSent: number; unacknowledged?: readonly number[] },
): Promise<void> {
  const held = new Set([...unacknowledged, lastSent]);
  let highest = 0;
  const visit = (maxInFlight: number, kept: ReadonlySet<number>) =>
    withClient(system, clientId, async (client) => {
      let hasArrived = false;
      await subscribe(client, { ...name, from: Math.min(...held), maxInFlight }, (message) => {
        const sequence = message.getSequence();
        highest = Math.max(highest, sequence);
        if (sequence <= lastSent && !kept.has(sequence)) message.ack();
        hasArrived ||= sequence === lastSent;
      });
      await waitFor(() => hasArrived, { what: `${name.durable} has received ${lastSent}`, intervalMs: 5 });
    });
  // The held messages fill the window, so the server stops at `lastSent`.
  await visit(held.size, held);
  // In a window that is smaller by one, acknowledging `lastSent` makes no room.
  if (!unacknowledged.includes(lastSent)) await visit(Math.max(unacknowledged.length, 1), new Set(unacknowledged));
  if (highest > lastSent) throw new Error(`${name.durable} was sent ${highest}, which is beyond ${lastSent}`);
}
