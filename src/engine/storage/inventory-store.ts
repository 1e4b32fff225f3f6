import type { StreamName } from '#domain/base/ids.ts';
import type { BlockKey, Inventory, RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import { isRecord } from '#lib/is-record.ts';
import { keysFrom, readRange, writeTable } from './indexed-db.ts';

type StoredBlock = ReadonlyMap<StreamName, RememberedStream>;

/**
 * Persists a cluster's inventory beyond the page's lifetime. Saved in blocks, because most of a large one does not
 * change.
 */
export interface InventoryStore {
  load(cluster: string): Promise<Inventory>;
  save(cluster: string, changed: ReadonlyMap<BlockKey, StoredBlock>, gone: readonly BlockKey[]): Promise<void>;
}

/** For Node, and for browsers without IndexedDB. */
export function memoryInventoryStore(): InventoryStore {
  const clusters = new Map<string, Map<BlockKey, StoredBlock>>();
  return {
    load: (cluster) => Promise.resolve({ blocks: new Map(clusters.get(cluster)) }),
    save(cluster, changed, gone) {
      const blocks = clusters.get(cluster) ?? new Map<BlockKey, StoredBlock>();
      for (const [key, block] of changed) blocks.set(key, block);
      for (const key of gone) blocks.delete(key);
      clusters.set(cluster, blocks);
      return Promise.resolve();
    },
  };
}

/** Increment when the stored format changes. Older entries are then left alone. */
const version = 1;
const table = 'inventory';

const prefix = (cluster: string) => [version, cluster];

/** The key range of a cluster's entire inventory. */
export function inventoryRange(cluster: string): IDBKeyRange {
  return keysFrom(prefix(cluster));
}

export function indexedDbInventoryStore(): InventoryStore {
  return {
    async load(cluster) {
      const rows = await readRange(table, prefix(cluster));
      return { blocks: new Map(rows.filter(isRow).map(({ key, block }) => [key, block])) };
    },
    async save(cluster, changed, gone) {
      await writeTable(table, (rows) => {
        for (const [key, block] of changed) rows.put({ key, block }, [...prefix(cluster), key]);
      });
      await writeTable(table, (rows) => gone.forEach((key) => rows.delete([...prefix(cluster), key])));
    },
  };
}

/** A shallow check is enough: the row was written by this app, in this format version. */
function isRow(value: unknown): value is { readonly key: BlockKey; readonly block: StoredBlock } {
  return isRecord(value) && 'key' in value && 'block' in value && value.block instanceof Map;
}
