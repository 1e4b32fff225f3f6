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
export function readRange(
  database: IDBDatabase,
  table: Table,
  prefix: readonly (string | number)[],
): Promise<readonly unknown[]> {
  return done<unknown[]>(database.transaction(table).objectStore(table).getAll(keysFrom(prefix)));
}

/** In ascending order. */
export function keysOf(database: IDBDatabase, table: Table): Promise<readonly IDBValidKey[]> {
  return done(database.transaction(table).objectStore(table).getAllKeys());
}

export function readOne(database: IDBDatabase, table: Table, key: IDBValidKey): Promise<unknown> {
  return done<unknown>(database.transaction(table).objectStore(table).get(key));
}

export function putMany(
  database: IDBDatabase,
  table: Table,
  rows: readonly { readonly key: IDBValidKey; readonly value: unknown }[],
): Promise<void> {
  const transaction = database.transaction(table, 'readwrite');
  for (const { key, value } of rows) transaction.objectStore(table).put(value, key);
  return ended(transaction);
}

export function deleteMany(database: IDBDatabase, table: Table, keys: readonly IDBValidKey[]): Promise<void> {
  const transaction = database.transaction(table, 'readwrite');
  for (const key of keys) transaction.objectStore(table).delete(key);
  return ended(transaction);
}

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(failure(request.error));
  });
}

function ended(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(failure(transaction.error));
  });
}

function failure(error: DOMException | null): Error {
  return error ?? new Error('the database gave no reason');
}
