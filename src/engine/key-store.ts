import { deleteMany, keysOf, openDatabase, putMany, readOne } from './indexed-db';

/** Where the keys of sealed logins are kept, one for each page: usable by this origin, and never readable as bytes. */
export interface KeyStore {
  load(name: string): Promise<CryptoKey | null>;
  /** Names sort by age. */
  save(name: string, key: CryptoKey): Promise<void>;
  clear(name: string): Promise<void>;
}

const table = 'keys';
/** A page that is closed leaves its key behind, with nothing to open. The oldest make room. */
const maxKeys = 1000;

/** `null` where there is no IndexedDB or no WebCrypto, as on plain http. */
export function indexedDbKeyStore(): KeyStore | null {
  if (typeof indexedDB === 'undefined' || typeof crypto === 'undefined' || !('subtle' in crypto)) return null;
  return {
    async load(name) {
      const key = await readOne(await openDatabase(), table, name);
      return key instanceof CryptoKey ? key : null;
    },
    async save(name, key) {
      const database = await openDatabase();
      await deleteMany(database, table, (await keysOf(database, table)).slice(0, 1 - maxKeys));
      await putMany(database, table, [{ key: name, value: key }]);
    },
    clear: async (name) => deleteMany(await openDatabase(), table, [name]),
  };
}
