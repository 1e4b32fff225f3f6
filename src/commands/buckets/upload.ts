import type { BucketArgs, UploadArgs } from '#domain/account/client-queries.ts';
import { entryOf } from '#domain/buckets/object-entry.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { ok, type Result } from '#lib/result.ts';
import type { BucketAddress } from '#transport/account-stores.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { JobStarter } from '#commands/account/jobs.ts';
import { admitWrite } from './admit-write.ts';
import { entryAt, isAsSeen, readRow, rowOf, Transfer } from './objects.ts';
import { clientFailure, writableObjectStore } from '#commands/account/own-connection.ts';
import { cleanUpChunks } from './purge-chunks.ts';
import { untilExpiry } from '#commands/account/until-expiry.ts';

/** Uploads a file to a store. An interrupted upload leaves nothing behind, provided the store can be reached. */
export function uploadJob(deps: PipelineDeps, args: BucketArgs & UploadArgs): Result<JobStarter, AccountQueryError> {
  const bucket = writableObjectStore(deps, args.stream);
  if (!bucket.ok) return bucket;
  const { transport, place } = bucket.value;
  return ok(({ signal, changed }) => {
    const transfer = new Transfer('upload', args.name, args.content.size, changed);
    return {
      report: () => ({ report: transfer.report }),
      run: () => untilExpiry(transport, () => upload(deps, transport, place, args, transfer, signal)),
      link: transport,
    };
  });
}

async function upload(
  deps: PipelineDeps,
  transport: Transport,
  place: BucketAddress,
  { stream, name, description, content, replaces, modified }: BucketArgs & UploadArgs,
  transfer: Transfer,
  signal: AbortSignal,
): Promise<AccountQueryError | 'done'> {
  const entry = entryOf(name);
  // The old object's chunks are removed afterwards, so its entry must identify them unambiguously.
  const admitted = await admitWrite(deps, stream, () => entryAt(transport, place, entry));
  if (!admitted.ok) return admitted.error;
  const { sender, checked: before } = admitted.value;
  const revision = before?.revision ?? 0;
  if (before?.deleted === false && (replaces === undefined || !isAsSeen(before, replaces, modified)))
    return { kind: 'notSent', reason: replaces === undefined ? 'replacementUnconfirmed' : 'objectChanged' };
  const begun = new Set<string>();
  const listener = {
    begun: (subject: string) => void begun.add(subject),
    acknowledged: (bytes: number) => transfer.at(bytes),
  };
  const put = await sender.putObject(
    transport,
    place,
    { entry, name, description, content, revision },
    listener,
    signal,
    deps.sha256,
  );
  if (put.ok) {
    transfer.done(readRow(entry, put.value), null);
    return 'done';
  }
  const [chunkSubject] = begun;
  if (chunkSubject === undefined) return clientFailure(put.error);
  transfer.leaves('removing');
  const purge = { kind: 'streamPurge', stream, filter: chunkSubject, upToSequence: null, keep: null } as const;
  const left = await cleanUpChunks(deps, transport, purge, async () => {
    const found = await entryAt(transport, place, entry);
    if (!found.ok) return null;
    if (found.value === null || !chunkSubject.endsWith(`.${found.value.nuid}`)) return false;
    transfer.done(rowOf(entry, found.value), null);
    return true;
  });
  if (left === 'stored') return 'done';
  transfer.leaves(left);
  return clientFailure(put.error);
}
