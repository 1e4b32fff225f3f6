import type { AccountModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import { isPublicKey } from '#domain/session/access/account-route.ts';
import { isOn, type PeerIdentity } from './server-loss.ts';

/**
 * Whether a server may hold streams of accounts that no server lists. In operator mode a server loads an account when
 * one of its clients connects, or if it has a directory on disk (2.15). So an account whose clients and replicas were
 * all on a dead server is invisible. That server's last totals show whether it held more than is known.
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
