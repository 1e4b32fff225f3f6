import { maxDownloadBytes } from '#domain/buckets/buckets.ts';
import type { BucketArgs } from '#domain/account/client-queries.ts';
import { isPlainToken } from '#domain/buckets/object-entry.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { FileSink } from '#domain/base/files.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { getObject } from '#transport/account-download.ts';
import type { BucketAddress } from '#transport/account-stores.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { withSink } from '#commands/account/file-sink.ts';
import type { JobStarter } from '#commands/account/jobs.ts';
import { entryAt, readRow, Transfer } from './objects.ts';
import { clientFailure, ownBucket } from '#commands/account/own-connection.ts';
import { untilExpiry } from '#commands/account/until-expiry.ts';

interface WantedObject {
  readonly entry: string;
  readonly name: string;
}

/** Downloads an object from a store, which is whole only once its digest is verified. */
export function downloadJob(
  deps: PipelineDeps,
  args: BucketArgs & WantedObject,
  page: QueryingPage,
): Result<JobStarter, AccountQueryError> {
  const bucket = ownBucket(deps, args.stream, 'OBJ_');
  if (!bucket.ok) return bucket;
  if (!isPlainToken(args.entry)) return err({ kind: 'unsendable' });
  const { transport, place } = bucket.value;
  return ok(({ signal, changed }) => {
    const transfer = new Transfer('download', args.name, 0, changed);
    return {
      report: () => ({ report: transfer.report }),
      run: () =>
        untilExpiry(transport, () =>
          withSink(page, args, (sink) => download(deps, transport, place, args, { transfer, sink }, signal)),
        ),
      link: transport,
    };
  });
}

async function download(
  { sha256 }: PipelineDeps,
  transport: Transport,
  place: BucketAddress,
  wanted: WantedObject,
  { transfer, sink }: { readonly transfer: Transfer; readonly sink: FileSink },
  signal: AbortSignal,
): Promise<AccountQueryError | 'done'> {
  const there = await entryAt(transport, place, wanted.entry);
  if (!there.ok) return there.error;
  const unwanted = new AbortController();
  let bytes = 0;
  const take = async (chunk: Uint8Array, size: number) => {
    bytes += chunk.byteLength;
    const written = Math.max(bytes, size) > maxDownloadBytes ? null : await sink.write(chunk);
    if (written?.ok === false) transfer.notStored(written.error);
    if (written?.ok !== true) unwanted.abort();
    transfer.at(bytes, size, written?.ok && !signal.aborted ? sink.stream?.(size) : null);
  };
  const stopped = AbortSignal.any([signal, unwanted.signal]);
  const got = await getObject(transport, place, wanted, take, stopped, sha256);
  if (transfer.report.fault !== undefined) return { kind: 'unreadable' };
  if (unwanted.signal.aborted) return { kind: 'tooLarge', limitBytes: maxDownloadBytes };
  if (!got.ok) return clientFailure(got.error);
  if (got.value === null) return { kind: 'refused', code: null, description: 'object not found' };
  const file = got.value.isWhole ? await sink.finish() : err('wrongDigest' as const);
  if (!file.ok) {
    transfer.notStored(file.error);
    return { kind: 'unreadable' };
  }
  transfer.done(readRow(wanted.entry, got.value.info), file.value);
  return 'done';
}
