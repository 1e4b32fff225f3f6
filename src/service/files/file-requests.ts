import { open } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { end } from '../http/respond.mjs';
import { errorCode, unlessMissing } from '../state/files';
import type { AwaitedRange, AwaitedRanges } from './awaited-ranges';
import type { Downloads, KeptDownload } from './downloads';

/** The files that travel between the service and its pages. */
export interface ServiceFiles {
  readonly awaited: AwaitedRanges;
  readonly downloads: Downloads;
}

const expired = 'This download is no longer available. Start it again in Conclave.';

/** Handles an admitted request for a file's address. With `?check`, a page asks whether a download is still there. */
export async function serveFileRequest(
  { awaited, downloads }: ServiceFiles,
  person: string,
  { pathname, searchParams }: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const address = pathname.slice(1);
  if (request.method === 'PUT') await receiveRange(awaited.at(address), request, response);
  else if (request.method === 'GET')
    await sendDownload(downloads.at(address, person), searchParams.has('check'), response);
  else end(response.setHeader('Allow', 'GET, PUT'), 405, 'Only GET and PUT are allowed.');
}

async function receiveRange(
  range: AwaitedRange | undefined,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  // Node reads exactly as many bytes as this header announces.
  if (range !== undefined && request.headers['content-length'] === String(range.length)) {
    range.settle(await buffer(request).catch(() => null));
    response.writeHead(204).end();
    return;
  }
  range?.settle(null);
  // Closing spares the service from reading a body of any size.
  end(response.setHeader('Connection', 'close'), range ? 400 : 404, 'The service did not ask for these bytes.');
}

async function sendDownload(
  download: KeptDownload | undefined,
  isCheck: boolean,
  response: ServerResponse,
): Promise<void> {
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
    download.onFetch?.();
    download.onFetch = null;
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      // The page's link names the file, so no name from the cluster reaches a header.
      'Content-Disposition': 'attachment',
      'Content-Length': download.size,
      'Cache-Control': 'no-store',
    });
    response.write(download.head);
    await pipeline(file.createReadStream(), response);
    download.isSaved = true;
  } catch (error) {
    // The user has cancelled the download.
    if (errorCode(error) !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  } finally {
    await file.close();
  }
}
