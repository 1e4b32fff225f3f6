import type { AccountModel, StreamModel } from '../../cluster/model/cluster-model';
import type { JszTotals } from '../../replies/jsz';
import { isPublicKey } from '../../session/access/account-route';
import { isOn, type PeerIdentity } from './server-loss';

/**
 * May it hold streams of accounts that nobody names? In operator mode a server loads an account when a client of it comes, and
 * those that have a directory on its disk (2.15): one whose clients and copies were all on a dead server is not heard of. What
 * that server said last tells whether it held more than is known.
 */
export function mayHoldUnloaded(
  { accounts, streams }: { readonly accounts: Iterable<AccountModel>; readonly streams: Iterable<StreamModel> },
  identity: PeerIdentity,
  totals: JszTotals | null,
): boolean {
  if (![...accounts].some(({ id }) => isPublicKey(id))) return false;
  const known = [...streams].filter(({ replicas }) =>
    replicas.some((replica) => isOn(replica, identity) && replica.state !== null),
  );
  return totals === null || totals.streams > known.length;
}
