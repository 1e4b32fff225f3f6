import { readTable, writeTable } from '#engine/storage/indexed-db.ts';

/** Stores the keys that seal credentials, one per page. This origin can use them, but they cannot be exported. */
export interface KeyStore {
  load(name: string): Promise<CryptoKey | null>;
  /** Names sort by age. */
  save(name: string, key: CryptoKey): Promise<void>;
  clear(name: string): Promise<void>;
}

const table = 'keys';
/** A closed page leaves its key behind, with nothing to decrypt. The oldest keys are evicted. */
const maxKeys = 1000;

/** `null` without IndexedDB or WebCrypto, for example over plain HTTP. */
export function indexedDbKeyStore(): KeyStore | null {
  if (typeof indexedDB === 'undefined' || typeof crypto === 'undefined' || !('subtle' in crypto)) return null;
  return {
    async load(name) {
      const key = await readTable<unknown>(table, (rows) => rows.get(name));
      return key instanceof CryptoKey ? key : null;
    },
    async save(name, key) {
      const oldestFirst = await readTable(table, (rows) => rows.getAllKeys());
      await writeTable(table, (rows) => oldestFirst.slice(0, 1 - maxKeys).forEach((old) => rows.delete(old)));
      await writeTable(table, (rows) => rows.put(key, name));
    },
    clear: (name) => writeTable(table, (rows) => rows.delete(name)),
  };
}
