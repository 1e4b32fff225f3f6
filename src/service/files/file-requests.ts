import { open, type FileHandle } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { movable, type Remote } from '#service/clusters/calls.ts';
import { freeBytes } from '#service/free-bytes.ts';
import { end } from '#service/http/reply.ts';
import { unlessMissing } from '#service/state/files.ts';
import type { FileCalls } from './file-calls.ts';

const expired = 'This download is no longer available. Start it again in Conclave.';
/** Bytes of a download that are in memory at a time. */
const partBytes = 1024 * 1024;

/** Handles an admitted request for a file's address. With `?check`, a page asks whether a download is still there. */
export async function serveFileRequest(
  files: Remote<FileCalls>,
  person: string,
  { pathname, searchParams }: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const address = pathname.slice(1);
  if (request.method === 'PUT') await receiveRange(files, address, request, response);
  else if (request.method === 'GET')
    await sendDownload(files, { address, person, isCheck: searchParams.has('check') }, response);
  else end(response.setHeader('Allow', 'GET, PUT'), 405, 'Only GET and PUT are allowed.');
}

async function receiveRange(
  files: Remote<FileCalls>,
  address: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const length = await files.awaitedLength(address);
  // Node reads exactly as many bytes as this header announces.
  if (length !== null && request.headers['content-length'] === String(length)) {
    await files.settleRange(address, await bodyOf(request, length).catch(() => null));
    response.writeHead(204).end();
    return;
  }
  await files.settleRange(address, null);
  // Closing spares the service from reading a body of any size.
  end(
    response.setHeader('Connection', 'close'),
    length === null ? 404 : 400,
    'The service did not ask for these bytes.',
  );
}

async function bodyOf(request: AsyncIterable<Uint8Array>, length: number): Promise<Uint8Array | null> {
  const body = movable(new Uint8Array(length));
  let received = 0;
  for await (const part of request) {
    body.set(part, received);
    received += part.byteLength;
    freeBytes(part);
  }
  return received === length ? body : null;
}

async function sendDownload(
  files: Remote<FileCalls>,
  { address, person, isCheck }: { readonly address: string; readonly person: string; readonly isCheck: boolean },
  response: ServerResponse,
): Promise<void> {
  const download = await files.download(address, person);
  const file = download && (await unlessMissing(open(download.path)));
  if (!file) {
    end(response, 404, expired);
    return;
  }
  try {
    if (isCheck) {
      end(response, 200, 'Available.');
      return;
    }
    await files.noteDownload(address, person, 'fetched');
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      // The page's link names the file, so no name from the cluster reaches a header.
      'Content-Disposition': 'attachment',
      'Content-Length': download.size,
      // Without a strong validator, Chromium keeps a file that ends too early as if it were whole.
      ETag: `"${String(download.size)}"`,
      'Cache-Control': 'no-store',
    });
    response.write(download.head);
    const size = download.size - download.head.byteLength;
    if (!(await sendFile(file, size, (sent) => files.readyBytes(address, person, sent), response))) return;
    response.end();
    await files.noteDownload(address, person, 'saved');
  } finally {
    // This tells the browser that the file is not whole.
    if (!response.writableEnded) response.destroy();
    await file.close();
  }
}

/** Follows a file as it grows. `false`: it was discarded, or the user has cancelled the download. */
async function sendFile(
  file: FileHandle,
  size: number,
  readyBytes: (sent: number) => Promise<number | null>,
  response: ServerResponse,
): Promise<boolean> {
  const part = new Uint8Array(Math.min(size, partBytes));
  for (let sent = 0, ready = 0; sent < size;) {
    if (sent === ready) ready = (await readyBytes(sent)) ?? sent;
    const { bytesRead } = await file.read(part, 0, Math.min(part.byteLength, ready - sent), sent);
    if (bytesRead === 0 || !(await isWritten(part.subarray(0, bytesRead), response))) return false;
    sent += bytesRead;
  }
  return true;
}

/** Resolves when the response no longer needs the bytes. A write to a socket that is closing never calls back. */
function isWritten(bytes: Uint8Array, response: ServerResponse): Promise<boolean> {
  return new Promise((resolve) => {
    const onClose = () => resolve(false);
    response.once('close', onClose).write(bytes, (error) => {
      response.off('close', onClose);
      resolve(!error);
    });
  });
}
