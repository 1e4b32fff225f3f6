import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ServedClusters } from '#service/served-cluster.ts';
import { splitPath } from './place.ts';
import { targetOf } from './reply.ts';
import type { RouteDeps } from './routes.ts';
import { sendFile } from './static-files.ts';

/**
 * Handles a request for a page whose path does not name one of the clusters. Returns whether it did. The pages of a
 * cluster that is gone still load, because they are what says so, and what notices its return.
 */
export function serveOutsideClusters(
  { pages, clusters, walls }: Pick<RouteDeps, 'pages' | 'clusters' | 'walls'>,
  request: IncomingMessage,
  response: ServerResponse,
): boolean {
  const target = targetOf(request);
  if (target === undefined) return false;
  const { id, rest } = splitPath(target.pathname);
  const isPage = rest === '/' || pages.has(rest);
  const wall = walls.find(target.searchParams.get('wall') ?? '');
  const moved = id === null ? movedTo(rest, isPage, clusters, wall?.cluster) : null;
  // Relative, for a proxy that serves the console under a path. Browsers keep the fragment.
  if (moved !== null) response.writeHead(307, { Location: moved + target.search, 'Cache-Control': 'no-store' }).end();
  else if (id !== null && isPage && clusters.every((one) => one.id !== id)) sendFile(pages, rest, request, response);
  else return false;
  return true;
}

/** `id`: the cluster that the page is for. A wall has its own, even if that is gone. */
function movedTo(path: string, isPage: boolean, clusters: ServedClusters, id = clusters[0].id): string | null {
  if (path === '/clusters/') return '../';
  if (/^\/clusters\/[^/]+$/.test(path)) return `..${path}/`;
  const isDocument = isPage && /^\/([^/]+\.html)?$/.test(path);
  return isDocument && clusters.some((one) => one.id !== id) ? `clusters/${id}${path}` : null;
}
