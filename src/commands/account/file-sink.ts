import type { DownloadSource, QueryingPage } from '#domain/account/querying-page.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { FileSink } from '#domain/base/files.ts';
import { ok } from '#lib/result.ts';

/** Bytes buffered in memory before they are handed to the browser as a Blob, which it may keep on disk. */
const partSize = 8 * 1024 * 1024;

/** Runs a job that makes a file for the page. Unless the job is done, what it has written is discarded. */
export async function withSink(
  { service }: QueryingPage,
  source: DownloadSource,
  fill: (sink: FileSink) => Promise<AccountQueryError | 'done'>,
): Promise<AccountQueryError | 'done'> {
  const sink = service?.openDownload(source) ?? blobSink();
  let end: AccountQueryError | 'done' | null = null;
  try {
    end = await fill(sink);
    return end;
  } finally {
    if (end !== 'done') await sink.discard();
  }
}

function blobSink(): FileSink {
  let parts: Blob[] = [];
  let chunks: Uint8Array<ArrayBuffer>[] = [];
  let buffered = 0;
  const release = () => {
    parts = [];
    chunks = [];
  };
  return {
    write(bytes) {
      // Copies the bytes so that the rest of the socket's buffer is not retained.
      chunks.push(new Uint8Array(bytes));
      buffered += bytes.byteLength;
      if (buffered >= partSize) {
        parts.push(new Blob(chunks));
        chunks = [];
        buffered = 0;
      }
      return Promise.resolve(ok(null));
    },
    finish(head = new Uint8Array()) {
      const file = new Blob([head, ...parts, ...chunks]);
      release();
      return Promise.resolve(ok(file));
    },
    discard() {
      release();
      return Promise.resolve();
    },
  };
}
