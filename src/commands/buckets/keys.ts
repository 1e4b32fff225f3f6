import { onlyMessage, reusesSequences } from '#domain/cluster/model/identity.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import type { AccountQueries } from '#contract/contract.ts';
import { isKey, type KeyEntry } from '#domain/buckets/buckets.ts';
import { isMarker, keyRowOf } from '#domain/buckets/key-row.ts';
import type { KeyArgs, KeyWriteArgs } from '#domain/account/client-queries.ts';
import type { Count } from '#domain/base/count.ts';
import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import type { DeliveredMessage } from '#domain/messages/reading/delivered-message.ts';
import { err, ok } from '#lib/result.ts';
import { readKeys } from '#transport/account-keys.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { checkAcks } from '#commands/plan-facts.ts';
import { admitWrite } from './admit-write.ts';
import { storedName } from './stored-name.ts';
import { clientFailure, ownBucket } from '#commands/account/own-connection.ts';
import { getMessage } from '#commands/messages/message.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';

/** All revisions of a key that the bucket keeps, newest first. */
export async function keyHistory(
  deps: PipelineDeps,
  { stream, key }: KeyArgs,
  signal: AbortSignal,
): Queried<readonly KeyEntry[]> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKey(key)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  const name = await storedName(deps, stream);
  if (!name.ok) return name;
  const history = new BoundedHistory();
  const take = (message: DeliveredMessage) => {
    const value = message.body.slice();
    history.add({ ...keyRowOf(message, place.bucket), size: value.length, value });
    return true;
  };
  const read = await readKeys(
    transport,
    { ...place, storedAs: name.value },
    { filter: key, start: 'all', take },
    signal,
  );
  if (signal.aborted) return err({ kind: 'aborted' });
  return read.ok ? ok(history.entries.toReversed()) : err(clientFailure(read.error));
}

/** Keeps the newest value, and earlier ones as far as they fit into a batch. */
class BoundedHistory {
  readonly entries: KeyEntry[] = [];
  #bytes = 0;
  #firstKept = 0;

  add(entry: KeyEntry): void {
    this.#bytes += entry.value.length;
    while (this.#bytes > batchBytes) {
      const oldest = this.entries[this.#firstKept];
      if (oldest === undefined) break;
      if (oldest.value.length > 0)
        this.entries[this.#firstKept] = { ...oldest, value: new Uint8Array(), isOmitted: true };
      this.#bytes -= oldest.value.length;
      this.#firstKept += 1;
    }
    this.entries.push(entry);
  }
}

/**
 * Writes once. The server rejects an unexpected revision (10071).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L896
 */
export async function keyWrite(
  deps: PipelineDeps,
  { stream, key, write, seenAt }: KeyWriteArgs,
): Queried<AccountQueries['keyWrite']['value']> {
  const bucket = ownBucket(deps, stream, 'KV_');
  if (!bucket.ok) return bucket;
  if (!isKey(key)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  const admitted = await admitWrite(deps, stream, async ({ stored, config }): Queried<LastRevision | null> => {
    // A bucket that is created again gives out the same revisions.
    if (seenAt !== undefined && write.revision !== null && reusesSequences(onlyMessage(write.revision, seenAt), stored))
      return err({ kind: 'notSent', reason: 'streamReplaced' });
    if (write.kind !== 'put') return checkAcks(deps, stream);
    if (!config.allowMsgTtl && write.revision !== 0) return ok(null);
    const last = await readLast(deps, stream, key);
    // Whoever may not read can still create a key that has never existed.
    if (!config.allowMsgTtl) return ok(last.ok ? { ...last.value, ttl: null } : null);
    return last.ok ? ok({ ...last.value, ttl: last.value.ttl ?? write.ttl ?? null }) : last;
  });
  if (!admitted.ok) return admitted;
  const { sender, checked: last } = admitted.value;
  // As for the client libraries, a key that was deleted does not exist.
  const expected = write.revision === 0 ? (last?.marker ?? 0) : write.revision;
  const written = await sender.writeKey(transport, place, { ...write, key, expected, ttl: last?.ttl ?? null });
  return written.ok ? ok({ revision: write.kind === 'put' ? written.value : null }) : err(clientFailure(written.error));
}

interface LastRevision {
  /** Its number, if it marks the key as removed. */
  readonly marker: Count | null;
  /** That of the key's value. Without it, a new value would turn a lease into a lock for good. */
  readonly ttl: string | null;
}

async function readLast(deps: PipelineDeps, stream: StreamKey, key: string): Queried<LastRevision> {
  const place = streamPlace(stream);
  const last = await getMessage(deps, place, { last_by_subj: subjectOfKey(place.name, key) });
  if (!last.ok) return last;
  const { value } = last;
  if (value === null || isMarker(value)) return ok({ marker: value?.seq ?? null, ttl: null });
  return ok({ marker: null, ttl: headerValue(value, 'Nats-TTL') });
}
