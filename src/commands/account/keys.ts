import type { AccountQueries } from '../../contract/contract';
import {
  isKey,
  isKeyFilter,
  maxKeys,
  type KeyEntry,
  type KeyOperation,
  type KeyRow,
  type KeysReport,
} from '../../domain/account/queries/buckets';
import type { BucketArgs, KeyArgs, KeyWriteArgs } from '../../domain/account/queries/client-queries';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { serverMs } from '../../domain/base/time';
import { err, ok, type Result } from '../../lib/result';
import {
  keyHistory as readHistory,
  operationOf,
  watchKeys,
  withKeys,
  type StoredKey,
} from '../../transport/account-keys';
import type { PipelineDeps } from '../deps';
import type { Queried } from './api-request';
import type { JobStarter } from './jobs';
import { clientFailure, ownBucket } from './own-connection';

/** All revisions of a key that the bucket keeps, newest first. */
export async function keyHistory(deps: PipelineDeps, { stream, key }: KeyArgs): Queried<readonly KeyEntry[]> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKey(key)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  const read = await withKeys(transport, place, 'read', (keys) => readHistory(keys, key));
  return read.ok ? ok(read.value.map(entryOf).reverse()) : err(clientFailure(read.error));
}

/**
 * Writes once. The server rejects an unexpected revision (10071).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L896
 */
export async function keyWrite(
  deps: PipelineDeps,
  { stream, key, write }: KeyWriteArgs,
): Queried<AccountQueries['keyWrite']['value']> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKey(key)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  const expected = write.revision === null ? {} : { previousSeq: Number(write.revision) };
  const written = await withKeys(transport, place, 'change', async (keys) => {
    if (write.kind === 'put') return keys.put(key, write.value, expected);
    if (write.kind === 'delete') await keys.delete(key, expected);
    else await keys.purge(key, expected);
    return null;
  });
  return written.ok ? ok({ revision: written.value }) : err(clientFailure(written.error));
}

/** Watches the keys of a bucket until the job is stopped. */
export function keysJob(
  deps: PipelineDeps,
  { stream, filter }: BucketArgs & { readonly filter: string },
): Result<JobStarter, AccountQueryFailure> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKeyFilter(filter)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  return ok(({ signal, changed }) => {
    const rows = new Map<string, { readonly row: KeyRow; readonly changed: number }>();
    const state = { complete: false, cut: false };
    const key = (entry: StoredKey) => {
      if (rows.size >= maxKeys && !rows.has(entry.key)) state.cut = true;
      else {
        // Moves the key to the end, so that rows stay ordered by last change.
        rows.delete(entry.key);
        rows.set(entry.key, { row: rowOf(entry), changed: changed() });
      }
    };
    const complete = () => {
      state.complete = true;
      changed();
    };
    return {
      report: (after) => reportSince(rows, after, state),
      run: async () => {
        const watched = await watchKeys(transport, place, filter, { key, complete }, signal);
        return watched.ok ? null : clientFailure(watched.error);
      },
      link: transport,
    };
  });
}

/** Maximum rows per response. More at once would make the page stutter. */
const maxChangedRows = 5000;

function reportSince(
  rows: ReadonlyMap<string, { readonly row: KeyRow; readonly changed: number }>,
  after: number,
  { complete, cut }: Pick<KeysReport, 'complete' | 'cut'>,
): { readonly report: KeysReport; readonly upTo?: number } {
  const changed: KeyRow[] = [];
  for (const entry of rows.values()) {
    if (entry.changed <= after) continue;
    if (changed.length === maxChangedRows) {
      return { report: { kind: 'keys', changed, complete: false, cut }, upTo: entry.changed - 1 };
    }
    changed.push(entry.row);
  }
  return { report: { kind: 'keys', changed, complete, cut } };
}

const operations: Readonly<Record<StoredKey['operation'], KeyOperation>> = {
  PUT: 'put',
  DEL: 'delete',
  PURGE: 'purge',
};

function rowOf(entry: StoredKey): KeyRow {
  const { key, revision, created, length } = entry;
  const size = Number.isSafeInteger(length) && length >= 0 ? length : null;
  return { key, revision, operation: operations[operationOf(entry)], at: serverMs(created.getTime()), size };
}

function entryOf(entry: StoredKey): KeyEntry {
  return { ...rowOf(entry), value: entry.value };
}
