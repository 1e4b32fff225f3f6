import { readTable, writeTable } from './indexed-db.ts';

/** A kind of document. Increment `version` when its format changes; other versions are then left alone. */
export interface DocumentKind {
  /** Lower-case letters, digits and dashes, since it is also the name of a file. */
  readonly name: string;
  readonly version: number;
  /** A damaged document must not pass for none. It stays where it is, and is read as {@link damagedDocument}. */
  readonly mustBeKnown?: true;
}

export const damagedDocument = 'damaged';

/** Keeps what people have decided about a cluster. Each document is read and replaced whole, and must be plain JSON. */
export interface DocumentStore {
  /** `null`: there is none. */
  read(cluster: string, kind: DocumentKind): Promise<unknown>;
  /** Writes take effect in order. */
  write(cluster: string, kind: DocumentKind, value: unknown): Promise<void>;
}

/** The documents of one cluster. */
export interface ClusterDocuments {
  read(kind: DocumentKind): Promise<unknown>;
  write(kind: DocumentKind, value: unknown): Promise<void>;
}

const keyOf = (cluster: string, { name, version }: DocumentKind) => ['documents', 1, cluster, name, version];

/** For Node, and for browsers without IndexedDB. */
export function memoryDocumentStore(): DocumentStore {
  const texts = new Map<string, string>();
  return {
    read: (cluster, kind) => Promise.resolve(JSON.parse(texts.get(keyOf(cluster, kind).join()) ?? 'null')),
    write: (cluster, kind, value) =>
      Promise.resolve(void texts.set(keyOf(cluster, kind).join(), JSON.stringify(value))),
  };
}

export function indexedDbDocumentStore(): DocumentStore {
  return {
    read: async (cluster, kind) =>
      (await readTable<unknown>('inventory', (rows) => rows.get(keyOf(cluster, kind)))) ?? null,
    write: (cluster, kind, value) => writeTable('inventory', (rows) => rows.put(value, keyOf(cluster, kind))),
  };
}
