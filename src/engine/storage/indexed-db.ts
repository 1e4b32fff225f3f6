/**
 * The tables of this app's only database. Never add a table or raise the version above 2: pages of the first release
 * never close the database, so an upgrade, and every newer page with it, would block until the last of them is closed.
 * Store a new kind of data in `inventory`, under keys that start with its name and format version:
 * `[kind, version, …]`. The original keys start with a number, and existing code neither reads nor deletes other keys.
 */
export type Table = 'inventory' | 'keys' | 'audit';

const tables: readonly Table[] = ['inventory', 'keys', 'audit'];

/** The engine's only connection, open or opening. `null`: the next caller opens it. */
let connection: Promise<IDBDatabase> | null = null;

/**
 * Opens this origin's database and creates its tables. Another page may block it for as long as that page is open, so
 * always wait with a timeout (`storage-timeout.ts`).
 */
export function openDatabase(): Promise<IDBDatabase> {
  connection ??= connect().catch((error: unknown) => {
    connection = null;
    throw error;
  });
  return connection;
}

async function connect(): Promise<IDBDatabase> {
  const opening = indexedDB.open('conclave', 2);
  opening.onupgradeneeded = () => {
    const known = opening.result.objectStoreNames;
    for (const table of tables) if (!known.contains(table)) opening.result.createObjectStore(table);
  };
  const database = await done(opening);
  // Another page wants to delete the database, or the browser evicted it. Close so that we do not block that.
  database.onversionchange = () => {
    database.close();
    connection = null;
  };
  database.onclose = () => void (connection = null);
  return database;
}

/** The range of array keys that start with `prefix`. */
export function keysFrom(prefix: readonly (string | number)[]): IDBKeyRange {
  // An array sorts after every string, so this is the upper bound of the keys with that prefix.
  return IDBKeyRange.bound(prefix, [...prefix, []]);
}

/** The rows whose array keys begin with `prefix`. */
export function readRange(table: Table, prefix: readonly (string | number)[]): Promise<readonly unknown[]> {
  return readTable<unknown[]>(table, (rows) => rows.getAll(keysFrom(prefix)));
}

export async function readTable<T>(table: Table, ask: (rows: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  return done(ask((await openDatabase()).transaction(table).objectStore(table)));
}

/** Makes the changes in one transaction, and resolves once that is complete. */
export async function writeTable(table: Table, change: (rows: IDBObjectStore) => void): Promise<void> {
  const transaction = (await openDatabase()).transaction(table, 'readwrite');
  change(transaction.objectStore(table));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(failure(transaction.error));
  });
}

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(failure(request.error));
  });
}

function failure(error: DOMException | null): Error {
  return error ?? new Error('the database gave no reason');
}
