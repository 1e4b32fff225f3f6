/** The only document that can be framed. */
export const framePath = '/embed.html';
/** The only file that other origins can read. */
export const sdkPath = '/conclave-embed.js';

interface AllowedOrigins {
  /** Such as `ws://127.0.0.1:8080`. */
  readonly wsOrigins: readonly string[];
  /** The WebSocket and monitoring ports of `streaming`. */
  readonly streamingOrigins?: readonly string[];
  /** From `embed.origins`. */
  readonly frameOrigins?: readonly string[];
}

/**
 * Headers for every response, including errors and especially worker files: a worker does not inherit its page's policy
 * but uses the one it was served with.
 * @param path of the file, from the root of the pages
 */
export function securityHeaders(
  { wsOrigins, streamingOrigins = [], frameOrigins = [] }: AllowedOrigins,
  path: string | null = null,
): Record<string, string> {
  const frameAncestors = path === framePath ? frameOrigins : [];
  const policy = [
    ...directives([...new Set([...wsOrigins, ...streamingOrigins])]),
    `frame-ancestors ${frameAncestors.length === 0 ? "'none'" : frameAncestors.join(' ')}`,
  ];
  return {
    'Content-Security-Policy': policy.join('; '),
    'X-Content-Type-Options': 'nosniff',
    'Referrer-Policy': 'no-referrer',
    'Permissions-Policy': 'screen-wake-lock=(self), clipboard-write=(self), fullscreen=(self)',
    'Cross-Origin-Opener-Policy': 'same-origin',
    // This header cannot list origins, so it is omitted when any origin may frame the page.
    ...(frameAncestors.length === 0 ? { 'X-Frame-Options': 'DENY' } : {}),
    // A page on another origin cannot load a module without it.
    ...(path === sdkPath ? { 'Access-Control-Allow-Origin': '*' } : {}),
  };
}

/**
 * The policy embedded in each document, for hosts that send no headers. A build cannot know the servers' addresses, and
 * browsers do not apply an embedded policy to framing or workers. If the header is also sent, both apply.
 */
export const documentPolicy = directives(['ws:', 'wss:']).join('; ');

function directives(connectOrigins: readonly string[]) {
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self'",
    "font-src 'self'",
    `connect-src ${["'self'", ...connectOrigins].join(' ')}`,
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "object-src 'none'",
    "require-trusted-types-for 'script'",
    'trusted-types conclave-worker',
  ];
}
