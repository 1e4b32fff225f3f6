import { open } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import type { Remote } from '#service/clusters/calls.ts';
import { end } from '#service/http/reply.ts';
import { errorCode, unlessMissing } from '#service/state/files.ts';
import type { FileCalls } from './file-calls.ts';

const expired = 'This download is no longer available. Start it again in Conclave.';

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
    await files.settleRange(address, await buffer(request).catch(() => null));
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
      'Cache-Control': 'no-store',
    });
    response.write(download.head);
    await pipeline(file.createReadStream(), response);
    await files.noteDownload(address, person, 'saved');
  } catch (error) {
    // The user has cancelled the download.
    if (errorCode(error) !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  } finally {
    await file.close();
  }
}
