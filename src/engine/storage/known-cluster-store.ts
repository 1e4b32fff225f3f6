import { clustersToEvict, type KnownCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import { isRecord } from '#lib/is-record.ts';
import { keysFrom, writeTable } from './indexed-db.ts';
import { inventoryRange } from './inventory-store.ts';

/** Stores the clusters that this browser has seen, shared by all its pages. */
export interface KnownClusterStore {
  /**
   * Passes the stored clusters to `choose` and stores its result, unless that is `null`. Atomic: if two pages call it
   * at once, the second sees what the first chose.
   */
  settle(choose: (known: readonly KnownCluster[]) => KnownCluster | null): Promise<KnownCluster | null>;
}

/** For Node, and for browsers without IndexedDB. */
export function memoryKnownClusterStore(): KnownClusterStore {
  const clusters = new Map<string, KnownCluster>();
  return {
    settle(choose) {
      const chosen = choose([...clusters.values()]);
      if (chosen) clusters.set(chosen.store, chosen);
      return Promise.resolve(chosen);
    },
  };
}

const table = 'inventory';
/** The kind and format version of these rows. */
const prefix = ['clusters', 1];

export function indexedDbKnownClusterStore(): KnownClusterStore {
  return {
    async settle(choose) {
      let chosen: KnownCluster | null = null;
      await writeTable(table, (rows) => {
        const reading: IDBRequest<unknown[]> = rows.getAll(keysFrom(prefix));
        reading.onsuccess = () => {
          const known = reading.result.filter(isKnownCluster);
          chosen = choose(known);
          if (!chosen) return;
          rows.put(chosen, [...prefix, chosen.store]);
          // The audit log is kept, because it records what people did.
          for (const { store } of clustersToEvict(known, chosen)) {
            rows.delete([...prefix, store]);
            rows.delete(inventoryRange(store));
          }
        };
      });
      return chosen;
    },
  };
}

/** A shallow check is enough: the row was written by this app, in this format version. */
function isKnownCluster(value: unknown): value is KnownCluster {
  return isRecord(value) && 'store' in value && 'runs' in value && 'clusters' in value;
}
