import type { AccountId } from '#domain/base/ids.ts';
import { inContext } from '#domain/base/shell.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useClusterLabel } from '#state/service/served-cluster.ts';
import { useStoreKey } from './use-rows.ts';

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
