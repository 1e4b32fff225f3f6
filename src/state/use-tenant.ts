import type { AccountId } from '../domain/base/ids';
import { useCluster } from './use-rows';

/** The one account that this page sees. `null`: it sees the whole cluster, or nothing yet. */
export function useTenant(): AccountId | null {
  return useCluster()?.tenant ?? null;
}
