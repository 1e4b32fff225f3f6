import type { Count } from '#domain/base/count.ts';
import type { FinishedFile, SinkFault } from '#domain/base/files.ts';
import type { ServerMs } from '#domain/base/time.ts';
import { isToken } from '#domain/base/token.ts';

/** The last operation on a key. */
export type KeyOperation = 'put' | 'delete' | 'purge';

/** One revision of a key, without its value. */
export interface KeyRow {
  readonly key: string;
  readonly revision: Count;
  readonly operation: KeyOperation;
  readonly at: ServerMs;
  /** The value's size in bytes; `null` if the message has no valid size. */
  readonly size: number | null;
  /** Its own TTL, as its writer gave it. */
  readonly ttl?: string;
  /** The bucket that its subject names, if that is another one. */
  readonly storedAs?: string;
}

export interface KeyEntry extends KeyRow {
  readonly value: Uint8Array;
  /** `value` is empty, because later revisions have filled the response. */
  readonly isOmitted?: true;
}

/** A key becomes part of a protocol line. Servers close the connection if that exceeds 4 KiB. */
const maxKeyBytes = 3072;

/** Whether a request can name this key, and no other with it. */
export function isKey(text: string): boolean {
  return isKeyFilter(text) && text.split('.').every(isToken);
}

/** Whether the client libraries accept the key too. They allow fewer characters than servers do. */
export function isPortableKey(text: string): boolean {
  return isKey(text) && /^[-/=.\w]+$/.test(text);
}

/** Like {@link isKey}, but allows wildcards, for watching a subset. */
export function isKeyFilter(text: string): boolean {
  if (new TextEncoder().encode(text).length > maxKeyBytes) return false;
  const parts = text.split('.');
  return parts.every((part, index) => part === '*' || (part === '>' && index === parts.length - 1) || isToken(part));
}

/** Per list. */
export const maxKeys = 200_000;

/** The keys of a bucket that changed since the last report. */
export interface KeysReport {
  readonly kind: 'keys';
  readonly changed: readonly KeyRow[];
  /** All keys that existed at the start have been received. */
  readonly complete: boolean;
  /** There are more than {@link maxKeys}, or than memory allows: the others are left out. */
  readonly cut: boolean;
}

export interface ObjectRow {
  /** The key of the object's metadata entry: the last token of its subject. */
  readonly entry: string;
  /** The name in the entry. */
  readonly name: string;
  /** The entry is stored under another name, so clients cannot find it by this one. */
  readonly misnamed: boolean;
  readonly description: string;
  readonly size: number;
  readonly chunks: number;
  /** `SHA-256=…` */
  readonly digest: string;
  /** RFC 3339, as set by the client that wrote the object. Many clients always write the year 1. */
  readonly modified: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly headers: readonly (readonly [string, string])[];
  /** Metadata and headers beyond {@link maxObjectDetails}, which are left out. */
  readonly more: number;
  /** The object that this one links to. */
  readonly link: { readonly bucket: string; readonly name: string } | null;
}

export interface ListedObject extends ObjectRow {
  /** The sequence of its entry. */
  readonly revision: Count;
  /** When its entry was stored. */
  readonly at: ServerMs;
}

/** Metadata entries and headers shown per object. */
export const maxObjectDetails = 100;

/** Limits on a list's entry count and total size: each entry can be as large as a message. */
export const maxObjects = 20_000;
export const maxEntryBytes = 64 * 1024 * 1024;

/** The contents of an object store. */
export interface ObjectList {
  readonly objects: readonly ListedObject[];
  /** Entries that no client could parse. */
  readonly unreadable: number;
  /** The list is truncated. */
  readonly cut: boolean;
}

/** The progress of an upload or download, in bytes. */
export interface TransferReport {
  readonly kind: 'upload' | 'download';
  /** The object's name. */
  readonly name: string;
  readonly bytes: number;
  readonly size: number;
  /** Once finished: the uploaded object, or the downloaded one if its digest matches. */
  readonly object: ObjectRow | null;
  /** The downloaded data once it is finished, or the link that streams it. */
  readonly content: FinishedFile | null;
  /** Why the downloaded data could not be stored. */
  readonly fault?: SinkFault | 'wrongDigest';
  /**
   * For an interrupted upload: what happened to the chunks already stored. `removing`: waiting for the store to
   * respond.
   */
  readonly left?: LeftoverChunks | 'removing';
}

/** What an unfinished upload left in its store. */
export type LeftoverChunks = 'nothing' | 'removed' | 'there' | 'unknown';

/** A download is stored in full before it is saved, so that its digest is verified first. */
export const maxDownloadBytes = 512 * 1024 * 1024;
