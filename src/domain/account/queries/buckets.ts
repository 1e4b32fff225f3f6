import type { Count } from '../../base/count';
import type { ServerMs } from '../../base/time';

/** What was last done to a key. */
export type KeyOperation = 'put' | 'delete' | 'purge';

/** One state of a key, without its value. */
export interface KeyRow {
  readonly key: string;
  readonly revision: Count;
  readonly operation: KeyOperation;
  readonly at: ServerMs;
  /** Bytes of the value; `null`: the message says none that can be. */
  readonly size: number | null;
}

export interface KeyEntry extends KeyRow {
  readonly value: Uint8Array;
}

/** Keys that a bucket's clients accept. */
export function isKey(text: string): boolean {
  return /^[-/=.\w]+$/.test(text) && !text.startsWith('.') && !text.endsWith('.') && !text.includes('..');
}

/** The same with wildcards, to watch some of them. */
export function isKeyFilter(text: string): boolean {
  const parts = text.split('.');
  return parts.every(
    (part, index) => part === '*' || (part === '>' && index === parts.length - 1) || /^[-/=\w]+$/.test(part),
  );
}

/** Keys of one list. */
export const maxKeys = 200_000;

/** The keys of a bucket, as far as they changed since the last answer. */
export interface KeysReport {
  readonly kind: 'keys';
  readonly changed: readonly KeyRow[];
  /** All that were there at the beginning have come. */
  readonly complete: boolean;
  /** There are more than {@link maxKeys}: the others are left out. */
  readonly cut: boolean;
}

export interface ObjectRow {
  /** What its entry is found by in the store: the last part of the entry's subject. */
  readonly entry: string;
  /** As its entry says. */
  readonly name: string;
  /** Its entry is found by another name, so that clients do not find it by this one. */
  readonly misnamed: boolean;
  readonly description: string;
  readonly size: number;
  readonly chunks: number;
  /** `SHA-256=…` */
  readonly digest: string;
  /** RFC 3339, as the client that wrote it says. */
  readonly modified: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly headers: readonly (readonly [string, string])[];
  /** Metadata and headers beyond {@link maxObjectDetails}, which are left out. */
  readonly more: number;
  /** Another object that it stands for: bucket and name. */
  readonly link: { readonly bucket: string; readonly name: string } | null;
}

/** Metadata and headers that are shown of one object. */
export const maxObjectDetails = 100;

/** Entries of one list, and bytes of them all: each may be as large as a message may. */
export const maxObjects = 20_000;
export const maxEntryBytes = 64 * 1024 * 1024;

/** What is in a store. */
export interface ObjectList {
  readonly objects: readonly ObjectRow[];
  /** Entries that are none that a client could read. */
  readonly unreadable: number;
  /** There are more: the others are left out. */
  readonly cut: boolean;
}

/** A file as it is written or read, in bytes. */
export interface TransferReport {
  readonly kind: 'upload' | 'download';
  /** Of the object. */
  readonly name: string;
  readonly bytes: number;
  readonly size: number;
  /** At the end: of what was written, or of what was read and whose digest is right. */
  readonly object: ObjectRow | null;
  /** What was read, at the end. */
  readonly content: Blob | null;
  /** Of an upload that broke off: what has become of the pieces that had arrived. `removing`: it waits for the store to answer. */
  readonly left?: LeftoverChunks | 'removing';
}

/** What an upload without an end has left in its store. */
export type LeftoverChunks = 'nothing' | 'removed' | 'there' | 'unknown';

/** Bytes of a file that is read into memory to be saved. */
export const maxDownloadBytes = 512 * 1024 * 1024;
