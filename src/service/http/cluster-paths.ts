import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ServedClusters } from '../served-cluster';
import { splitPath } from './place';
import { targetOf } from './respond.mjs';
import { sendFile } from './static-files.mjs';

interface ClusterPathDeps {
  readonly pages: ReadonlyMap<string, Buffer>;
  readonly clusters: ServedClusters;
}

/**
 * Handles a request for a page whose path does not name one of the clusters. Returns whether it did. The pages of a
 * cluster that is gone still load, because they are what says so, and what notices its return.
 */
export function serveOutsideClusters(
  { pages, clusters }: ClusterPathDeps,
  request: IncomingMessage,
  response: ServerResponse,
): boolean {
  const target = targetOf(request);
  if (target === undefined) return false;
  const { id, rest } = splitPath(target.pathname);
  const isPage = rest === '/' || pages.has(rest);
  const moved = id === null ? movedTo(rest, isPage, clusters) : null;
  // Relative, for a proxy that serves the console under a path. Browsers keep the fragment.
  if (moved !== null) response.writeHead(307, { Location: moved + target.search, 'Cache-Control': 'no-store' }).end();
  else if (id !== null && isPage && clusters.every((one) => one.id !== id)) sendFile(pages, rest, request, response);
  else return false;
  return true;
}

function movedTo(path: string, isPage: boolean, clusters: ServedClusters): string | null {
  if (path === '/clusters/') return '../';
  if (/^\/clusters\/[^/]+$/.test(path)) return `..${path}/`;
  const isDocument = isPage && /^\/([^/]+\.html)?$/.test(path);
  return isDocument && clusters.length > 1 ? `clusters/${clusters[0].id}${path}` : null;
}
