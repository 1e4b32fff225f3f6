import { onlyMessage, reusesSequences } from '#domain/cluster/model/identity.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import type { AccountQueries } from '#contract/contract.ts';
import { isKey, type KeyEntry } from '#domain/buckets/buckets.ts';
import type { KeyArgs, KeyWriteArgs } from '#domain/account/client-queries.ts';
import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import { err, ok } from '#lib/result.ts';
import { headerOf, keyHistory as readHistory, withKeys, type StoredKey } from '#transport/account-keys.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { checkAcks } from '#commands/plan-facts.ts';
import { admitWrite } from './admit-write.ts';
import { keyRowOf } from './watched-keys.ts';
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
  const history = new BoundedHistory();
  const read = await withKeys(transport, place, (keys) =>
    readHistory(keys, key, (entry) => history.add(entry), { clock: deps.clock, signal }),
  );
  if (signal.aborted) return err({ kind: 'aborted' });
  return read.ok ? ok(history.entries.toReversed()) : err(clientFailure(read.error));
}

/** Keeps the newest value, and earlier ones as far as they fit into a batch. */
class BoundedHistory {
  readonly entries: KeyEntry[] = [];
  #bytes = 0;
  #firstKept = 0;

  add(entry: StoredKey): void {
    this.#bytes += entry.value.length;
    while (this.#bytes > batchBytes) {
      const oldest = this.entries[this.#firstKept];
      if (oldest === undefined) break;
      if (oldest.value.length > 0)
        this.entries[this.#firstKept] = { ...oldest, value: new Uint8Array(), isOmitted: true };
      this.#bytes -= oldest.value.length;
      this.#firstKept += 1;
    }
    const ttl = headerOf(entry, 'Nats-TTL');
    this.entries.push({ ...keyRowOf(entry), value: entry.value, ...(ttl !== '' && { ttl }) });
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
  const admitted = await admitWrite(deps, stream, async ({ stored, config }): Queried<string | null> => {
    // A bucket that is created again gives out the same revisions.
    if (seenAt !== undefined && write.revision !== null && reusesSequences(onlyMessage(write.revision, seenAt), stored))
      return err({ kind: 'notSent', reason: 'streamReplaced' });
    if (write.kind !== 'put') return checkAcks(deps, stream);
    return config.allowMsgTtl ? readTtl(deps, stream, key) : ok(null);
  });
  if (!admitted.ok) return admitted;
  const expected = write.revision === null ? {} : { previousSeq: Number(write.revision) };
  const written = await admitted.value.sender.writeKeys(transport, place, async (keys) => {
    if (write.kind === 'put') return keys.put(key, write.value, expected, admitted.value.checked);
    if (write.kind === 'delete') await keys.delete(key, expected);
    else await keys.purge(key, expected);
    return null;
  });
  return written.ok ? ok({ revision: written.value }) : err(clientFailure(written.error));
}

/** That of the key's value. Without it, a new value would turn a lease into a lock for good. */
async function readTtl(deps: PipelineDeps, stream: StreamKey, key: string): Queried<string | null> {
  const place = streamPlace(stream);
  const last = await getMessage(deps, place, { last_by_subj: subjectOfKey(place.name, key) });
  if (!last.ok) return last;
  const { value } = last;
  const hasValue =
    value !== null && ['KV-Operation', 'Nats-Marker-Reason'].every((name) => headerValue(value, name) === null);
  return ok(hasValue ? headerValue(value, 'Nats-TTL') : null);
}
