import {
  maxEntryBytes,
  maxObjects,
  type ListedObject,
  type ObjectList,
  type ObjectRow,
  type TransferReport,
} from '#domain/buckets/buckets.ts';
import type { BucketArgs } from '#domain/account/client-queries.ts';
import { entryOf, isPlainToken } from '#domain/buckets/object-entry.ts';
import type { Count } from '#domain/base/count.ts';
import type { FinishedFile } from '#domain/base/files.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import type { AccountQueries } from '#contract/contract.ts';
import { err, ok } from '#lib/result.ts';
import type { BucketAddress } from '#transport/account-stores.ts';
import { listEntries, readEntry } from '#transport/object-entries.ts';
import type { Transport } from '#transport/transport.ts';
import { objectInfo, type ObjectInfo } from '#wire/ops/object-info.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { clientFailure, ownBucket, writableObjectStore } from '#commands/account/own-connection.ts';
import { admitWrite } from './admit-write.ts';

/** Lists the objects in a store. Undecodable entries are counted, and a bad entry never affects the others. */
export async function objectList(deps: PipelineDeps, { stream }: BucketArgs): Queried<ObjectList> {
  const bucket = ownBucket(deps, stream, 'OBJ_');
  if (!bucket.ok) return bucket;
  const { transport, place } = bucket.value;
  const objects = new Map<string, ListedObject>();
  const state = { unreadable: 0, cut: false, bytes: 0 };
  const listed = await listEntries(transport, place, ({ entry, body, revision }, at) => {
    state.bytes += body.byteLength;
    state.cut = objects.size >= maxObjects || state.bytes > maxEntryBytes;
    if (state.cut) return false;
    // An entry that is written during the listing comes again.
    objects.delete(entry);
    // An empty body is the marker that servers leave in place of a removed entry.
    if (body.byteLength === 0) return true;
    const read = isPlainToken(entry) ? objectInfo.read(body) : null;
    if (read?.ok !== true) state.unreadable += 1;
    else if (!read.value.deleted) objects.set(entry, { ...rowOf(entry, read.value), revision, at });
    return true;
  });
  if (!listed.ok) return err(clientFailure(listed.error));
  return ok({ objects: [...objects.values()], unreadable: state.unreadable, cut: state.cut });
}

/** Deletes an object and its chunks, if it is still at this revision. `null`: at any. */
export async function objectDelete(
  deps: PipelineDeps,
  { stream, entry, revision, modified }: AccountQueries['objectDelete']['args'],
): Queried<null> {
  const bucket = writableObjectStore(deps, stream);
  if (!bucket.ok) return bucket;
  if (!isPlainToken(entry)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  const admitted = await admitWrite(deps, stream, () => entryAt(transport, place, entry));
  if (!admitted.ok) return admitted;
  const { sender, checked: found } = admitted.value;
  if (found === null) return ok(null);
  if (revision !== null && !isAsSeen(found, revision, modified))
    return err({ kind: 'notSent', reason: 'objectChanged' });
  const { object, nuid } = found;
  // The same format that clients write.
  const about = { name: object.name, description: object.description, bucket: place.bucket, nuid };
  const gone = { ...about, size: 0, chunks: 0, digest: '', mtime: object.modified, deleted: true };
  const body = new TextEncoder().encode(JSON.stringify(gone));
  // A link has no chunks, so purge a name that no chunk has.
  const marker = { entry, body, revision: found.revision };
  const deleted = await sender.replaceEntry(transport, place, marker, nuid === '' ? 'none' : nuid);
  return deleted.ok ? ok(null) : err(clientFailure(deleted.error));
}

/** A store that is created again gives out the same revisions, so the object's time must be the same too. */
export function isAsSeen(
  found: ObjectInfo & { readonly revision: number },
  revision: Count,
  modified: string | undefined,
): boolean {
  return found.revision === revision && found.object.modified === (modified ?? found.object.modified);
}

/** `null`: there is no such object, not even a deleted one. */
export async function entryAt(
  transport: Transport,
  place: BucketAddress,
  entry: string,
): Queried<(ObjectInfo & { readonly revision: number }) | null> {
  const found = await readEntry(transport, place, entry);
  if (!found.ok) return err(clientFailure(found.error));
  if (found.value === null) return ok(null);
  const read = objectInfo.read(found.value.body);
  return read.ok ? ok({ ...read.value, revision: found.value.revision }) : err({ kind: 'unreadable' });
}

/** Tracks the progress of a file transfer. */
export class Transfer {
  #report: TransferReport;

  constructor(
    kind: TransferReport['kind'],
    name: string,
    size: number,
    private readonly changed: () => void,
  ) {
    this.#report = { kind, name, bytes: 0, size, object: null, content: null };
  }

  get report(): TransferReport {
    return this.#report;
  }

  at(bytes: number, size = this.#report.size, content: FinishedFile | null = null): void {
    // The last acknowledgement is for the object's entry, not for its data.
    this.#report = { ...this.#report, bytes: Math.min(bytes, size), size, content };
    this.changed();
  }

  done(object: ObjectRow | null, content: FinishedFile | null): void {
    this.#report = { ...this.#report, object, content };
  }

  notStored(fault: NonNullable<TransferReport['fault']>): void {
    this.#report = { ...this.#report, fault };
  }

  leaves(left: NonNullable<TransferReport['left']>): void {
    this.#report = { ...this.#report, left };
    this.changed();
  }
}

export function rowOf(entry: string, { object }: ObjectInfo): ObjectRow {
  return { ...object, entry, misnamed: entryOf(object.name) !== entry };
}

export function readRow(entry: string, info: unknown): ObjectRow | null {
  const read = objectInfo.decode(info);
  return read.ok ? rowOf(entry, read.value) : null;
}
