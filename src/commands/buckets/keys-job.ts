import { isKeyFilter } from '#domain/buckets/buckets.ts';
import type { BucketArgs } from '#domain/account/client-queries.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { leaseFor } from '#commands/account/content-access.ts';
import type { JobStarter } from '#commands/account/jobs.ts';
import { storedName } from './stored-name.ts';
import { WatchedKeys } from './watched-keys.ts';
import { ownBucket } from '#commands/account/own-connection.ts';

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
): Result<JobStarter, AccountQueryError> {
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
    const list = new WatchedKeys(
      { ...bucket.value, readName: () => storedName(deps, stream) },
      filter,
      leaseFor(deps, page, { stream }),
      after,
    );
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
