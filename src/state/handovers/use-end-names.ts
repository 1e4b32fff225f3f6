import { accountInKey } from '#domain/base/ids.ts';
import type { StreamInCluster } from '#domain/handovers/handover.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';

/** Gives the name of a stream's account. An account of another cluster is known by its id alone. */
export function useEndAccounts(): (end: StreamInCluster) => string {
  const nameOf = useAccountNames();
  return ({ cluster, stream }) => (cluster === null ? nameOf(accountInKey(stream)) : accountInKey(stream));
}
