import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { end } from './reply.ts';

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.woff': 'font/woff',
  '.txt': 'text/plain; charset=utf-8',
  '.ts': 'text/plain; charset=utf-8',
  '.sri': 'text/plain; charset=utf-8',
};
export const contentTypeOf = (path: string): string => types[extname(path)] ?? 'application/octet-stream';
const compressible = new Set(['.html', '.js', '.css', '.json', '.svg', '.txt']);

/**
 * Reads a build into memory, so that an upgrade on disk never mixes two builds and no request reaches the file system.
 * Hidden files, such as the manifest, are left out.
 * @returns by URL path
 */
export function readBuild(root: string, prefix = ''): Map<string, Buffer> {
  const files = new Map<string, Buffer>();
  for (const entry of readdirSync(root, { withFileTypes: true })) {
    if (entry.name.startsWith('.')) continue;
    const [file, path] = [join(root, entry.name), `${prefix}/${entry.name}`];
    if (entry.isDirectory()) readBuild(file, path).forEach((content, inner) => files.set(inner, content));
    else files.set(path, readFileSync(file));
  }
  return files;
}

const compressed = new WeakMap<Buffer, Buffer>();

export function sendFile(
  files: ReadonlyMap<string, Buffer>,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    end(response, 405, 'Only GET is allowed.');
    return;
  }
  const name = path === '/' ? '/index.html' : path;
  let body = files.get(name);
  if (body === undefined) {
    end(response, 404, 'There is no such file.');
    return;
  }
  response.setHeader('Content-Type', contentTypeOf(name));
  response.setHeader('Cache-Control', name.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache');
  if (compressible.has(extname(name))) {
    response.setHeader('Vary', 'Accept-Encoding');
    if (/\bgzip\b/.test(request.headers['accept-encoding'] ?? '')) {
      response.setHeader('Content-Encoding', 'gzip');
      body = compressed.getOrInsertComputed(body, (plain) => gzipSync(plain));
    }
  }
  response.setHeader('Content-Length', body.length);
  response.end(request.method === 'HEAD' ? undefined : body);
}
