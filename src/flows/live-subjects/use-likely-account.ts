import { useMemo } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import { routeOfSubject } from '#domain/config/stream/subject-route.ts';
import type { AccountReachability } from '#domain/session/access/account-route.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useClients } from '#state/cluster/use-usage.ts';

/**
 * The account that a subject is most likely meant for: one that stores it, or else one that subscribes to it, or else
 * any. Accounts that have a connection come first. `null` until that is known.
 */
export function useLikelyAccount(accounts: readonly AccountReachability[], subject: string): AccountId | null {
  const isOpen = accounts.length > 1 && isSubject(subject);
  const { rows, loaded } = useStreams();
  const clients = useClients(isOpen ? { ...allOpenConnections, account: null, subject } : null);
  const stores = useMemo(() => (isOpen ? routeOfSubject(subject, rows, []).stores : []), [isOpen, subject, rows]);
  if (isOpen && (!loaded || (stores.length === 0 && clients.value === null && clients.failure === null))) return null;
  const inOrder = accounts.toSorted((a, b) => Number(a.own === null) - Number(b.own === null));
  const likely =
    inOrder.find(({ id }) => stores.some(({ stream }) => stream.account === id)) ??
    inOrder.find(({ id }) => clients.value?.clients.some(({ account, isOwn }) => account === id && !isOwn)) ??
    inOrder[0];
  return likely?.id ?? null;
}
