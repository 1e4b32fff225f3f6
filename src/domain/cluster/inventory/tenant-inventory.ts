import { groupedOnce } from '#lib/grouped-once.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { Inventory } from './inventory.ts';

const blocksIn = groupedOnce(
  ({ blocks }: Inventory) => blocks,
  ([, block]) => block.values().next().value?.account,
);

/** The remembered streams of one account. */
export function tenantInventory(inventory: Inventory, account: AccountId): Inventory {
  return { blocks: new Map(blocksIn(inventory, account)) };
}
