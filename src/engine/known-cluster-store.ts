import { clustersToEvict, type KnownCluster } from '../domain/cluster/known-clusters/known-cluster';
import { keysFrom, openDatabase } from './indexed-db';
import { inventoryRange } from './inventory-store';

/** Where it is written down which clusters this browser was shown, for all of its pages. */
export interface KnownClusterStore {
  /**
   * Gives `choose` what is written down, and writes down what it returns, `null` for nothing. In one step: of two pages that ask
   * at the same moment, the second is given what the first chose.
   */
  settle(choose: (known: readonly KnownCluster[]) => KnownCluster | null): Promise<KnownCluster | null>;
}

/** For Node, and where a browser has no IndexedDB. */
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
/** The kind of these rows, and the version of their shape. */
const prefix = ['clusters', 1];

export function indexedDbKnownClusterStore(): KnownClusterStore {
  return {
    async settle(choose) {
      const transaction = (await openDatabase()).transaction(table, 'readwrite');
      const rows = transaction.objectStore(table);
      return new Promise((resolve, reject) => {
        let chosen: KnownCluster | null = null;
        const reading: IDBRequest<unknown[]> = rows.getAll(keysFrom(prefix));
        reading.onsuccess = () => {
          const known = reading.result.filter(isKnownCluster);
          chosen = choose(known);
          if (!chosen) return;
          rows.put(chosen, [...prefix, chosen.store]);
          // The journal stays: it is what people did.
          for (const { store } of clustersToEvict(known, chosen)) {
            rows.delete([...prefix, store]);
            rows.delete(inventoryRange(store));
          }
        };
        transaction.oncomplete = () => resolve(chosen);
        transaction.onabort = () => reject(transaction.error ?? new Error('the database gave no reason'));
      });
    },
  };
}

/** A stored row: written by this app, of this version. */
function isKnownCluster(value: unknown): value is KnownCluster {
  return typeof value === 'object' && value !== null && 'store' in value && 'runs' in value && 'clusters' in value;
}
