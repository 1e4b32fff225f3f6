import type { AccountId } from '../../domain/base/ids';
import { useSelected } from '../engine/use-topic';

/** The one account that this page sees. `null`: it sees the whole cluster, or nothing yet. */
export function useTenant(): AccountId | null {
  return useSelected('cluster', {}, ({ rows }) => rows[0]?.tenant ?? null);
}
