import { compare } from '#domain/base/count.ts';
import { groupByApplication, type ClientGroup } from './applications.ts';
import { conclaveClientName, type Client } from './client-list.ts';

/**
 * Servers do not report who pulls. A worker has a subscription and has received something, and is often named after
 * its consumer, so those come first.
 */
export function likelyPullers(clients: readonly Client[], consumer: string): readonly ClientGroup[] {
  const receivers = clients.filter(
    ({ name, subscriptions, outMessages }) =>
      name !== conclaveClientName && subscriptions > 0 && compare(outMessages, 0) > 0,
  );
  const isNamesake = ({ name }: ClientGroup) => Number(name?.toLowerCase().includes(consumer.toLowerCase()) === true);
  return groupByApplication(receivers).toSorted(
    (a, b) => isNamesake(b) - isNamesake(a) || compare(b.outMessages, a.outMessages),
  );
}

/** The queue groups in which clients subscribe, unless the consumer's is among them. `''` stands for no group. */
export function mismatchedGroups(clients: readonly Client[], deliverGroup: string): readonly string[] {
  const groups = new Set(clients.flatMap(({ queueGroups = [] }) => queueGroups));
  return groups.has(deliverGroup) ? [] : [...groups];
}
