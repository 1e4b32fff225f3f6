import { groupedOnce } from '../../../lib/grouped-once';
import type { AccountId } from '../../base/ids';
import type { Inventory } from './inventory';

const blocksIn = groupedOnce(
  ({ blocks }: Inventory) => blocks,
  ([, block]) => block.values().next().value?.account,
);

/** The remembered streams of one account. */
export function tenantInventory(inventory: Inventory, account: AccountId): Inventory {
  return { blocks: new Map(blocksIn(inventory, account)) };
}
