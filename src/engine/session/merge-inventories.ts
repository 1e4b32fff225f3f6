import type { StreamName } from '#domain/base/ids.ts';
import type { BlockKey, Inventory, RememberedStream } from '#domain/cluster/inventory/inventory.ts';

type MergedBlock = ReadonlyMap<StreamName, RememberedStream>;

/** Merges two inventories. For a stream in both, the more recently seen entry wins. */
export function mergeInventories(one: Inventory, other: Inventory): Inventory {
  const blocks = new Map<BlockKey, MergedBlock>(one.blocks);
  for (const [key, block] of other.blocks) blocks.set(key, mergeBlocks(blocks.get(key), block));
  return { blocks };
}

function mergeBlocks(one: MergedBlock | undefined, other: MergedBlock): MergedBlock {
  if (!one) return other;
  const merged = new Map(one);
  for (const [name, stream] of other) {
    const known = merged.get(name);
    if (!known || known.lastSeen < stream.lastSeen) merged.set(name, stream);
  }
  return merged;
}
