import { accountInKey } from '../../domain/base/ids';
import type { StreamEnd } from '../../domain/handovers/handover';
import { useAccountNames } from '../account/use-account-names';

/** Gives the name of a stream's account. An account of another cluster is known by its id alone. */
export function useEndAccounts(): (end: StreamEnd) => string {
  const nameOf = useAccountNames();
  return ({ cluster, stream }) => (cluster === null ? nameOf(accountInKey(stream)) : accountInKey(stream));
}
