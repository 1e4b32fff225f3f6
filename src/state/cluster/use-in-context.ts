import type { AccountId } from '../../domain/base/ids';
import { inContext } from '../../domain/base/shell';
import { useAccountNames } from '../account/use-account-names';
import { useClusterLabel } from '../service/served-cluster';
import { useStoreKey } from './use-rows';

/** Makes a `nats` command fit to be copied. `account`: whose user must run it. `null`: the system account's. */
export type InContext = (command: string, account: AccountId | null) => string;

export function useInContext(): InContext {
  const cluster = useClusterLabel() ?? '';
  // Many clusters have the same name.
  const identity = `${location.host} ${useStoreKey() ?? ''}`;
  const nameOf = useAccountNames();
  return (command, account) =>
    inContext(command, { cluster, identity, account: account && { id: account, name: nameOf(account) } });
}
