import type { AccountQueries } from '../../contract/contract';
import { isKey, isKeyFilter, type KeyEntry } from '../../domain/account/queries/buckets';
import type { BucketArgs, KeyArgs, KeyWriteArgs } from '../../domain/account/queries/client-queries';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import type { QueryingPage } from '../../domain/account/queries/querying-page';
import { err, ok, type Result } from '../../lib/result';
import { keyHistory as readHistory, withKeys, type StoredKey } from '../../transport/account-keys';
import type { Transport } from '../../transport/transport';
import type { PipelineDeps } from '../deps';
import type { Queried } from './api-request';
import { leaseFor } from './content-access';
import type { JobStarter } from './jobs';
import { WatchedKeys, keyRowOf } from './watched-keys';
import { clientFailure, ownBucket } from './own-connection';
import { batchBytes } from './scan-forward';

/** All revisions of a key that the bucket keeps, newest first. */
export async function keyHistory(deps: PipelineDeps, { stream, key }: KeyArgs): Queried<readonly KeyEntry[]> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKey(key)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  let entries: readonly KeyEntry[] = [];
  const take = (entry: StoredKey) =>
    void (entries = withinBatch([{ ...keyRowOf(entry), value: entry.value }, ...entries]));
  const read = await withKeys(transport, place, 'read', (keys) => readHistory(keys, key, take));
  return read.ok ? ok(entries) : err(clientFailure(read.error));
}

/** Keeps the newest value, and earlier ones as far as they fit. */
function withinBatch(entries: readonly KeyEntry[]): readonly KeyEntry[] {
  let bytes = 0;
  return entries.map((entry, at) => {
    bytes += entry.value.length;
    return at === 0 || bytes <= batchBytes || entry.value.length === 0
      ? entry
      : { ...entry, value: new Uint8Array(), isOmitted: true };
  });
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

/** The newest list of each bucket and pattern, which further pages may share. */
const keyLists = new WeakMap<Transport, Map<string, WatchedKeys>>();

/** A server sends each watch up to 32 MiB ahead and drops a connection that is 64 MiB behind, so large buckets queue. */
const largeBucket = 20_000;
const lastInQueue = new WeakMap<Transport, Promise<void>>();

/** Watches the keys of a bucket until the job is stopped. */
export function keysJob(
  deps: PipelineDeps,
  { stream, filter }: BucketArgs & { readonly filter: string },
  page: QueryingPage,
): Result<JobStarter, AccountQueryFailure> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKeyFilter(filter)) return err({ kind: 'unsendable' });
  const { transport } = bucket.value;
  const lists = keyLists.get(transport) ?? new Map<string, WatchedKeys>();
  keyLists.set(transport, lists);
  const known = deps.model()?.streams.get(stream);
  const id = JSON.stringify([stream, known?.created, filter, page.service?.tenant?.account]);
  const open = () => {
    const isLarge = (known?.state?.subjects ?? 0) > largeBucket;
    const after = isLarge ? lastInQueue.get(transport) : undefined;
    const list = new WatchedKeys(bucket.value, filter, leaseFor(deps, page, { stream }), after);
    if (isLarge) lastInQueue.set(transport, list.filled);
    const forget = () => lists.get(id) === list && lists.delete(id);
    void list.ended.then(forget, forget);
    lists.set(id, list);
    return list;
  };
  return ok(({ signal, changed }) => {
    const shared = lists.get(id);
    const list = shared?.isAsGoodAsNew(filter === '>' ? known?.state?.subjects : undefined) ? shared : open();
    return { report: (after) => list.report(after), run: () => list.follow(changed, signal), link: transport };
  });
}
