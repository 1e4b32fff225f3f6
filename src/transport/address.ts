import { err, ok, type Result } from '#lib/result.ts';
import type { LinkProblem } from './transport.ts';

/** The parts of the runtime environment that restrict which URLs may be dialled. */
export interface DialEnvironment {
  /** Protocol of the page or worker, such as `https:`; `null` outside a browser. */
  readonly protocol: string | null;
}

export function dialEnvironment(): DialEnvironment {
  return { protocol: typeof location === 'undefined' ? null : location.protocol };
}

/** Validates and normalises a URL before it is dialled. Credentials never belong in a URL. */
export function checkUrl(text: string, { protocol }: DialEnvironment): Result<string, LinkProblem> {
  const url = parseUrl(text.trim());
  if (!url || (url.protocol !== 'ws:' && url.protocol !== 'wss:') || url.hostname === '') {
    return err({ code: 'invalidUrl', url: withoutSecrets(text), detail: 'not a ws: or wss: URL' });
  }
  if (url.username !== '' || url.password !== '') {
    return err({ code: 'invalidUrl', url: withoutSecrets(text), detail: 'credentials in the URL' });
  }
  if (url.search !== '' || url.hash !== '') {
    return err({ code: 'invalidUrl', url: withoutSecrets(text), detail: 'a query or fragment in the URL' });
  }
  // Browsers only let a secure page open an insecure socket to the local machine.
  if (protocol === 'https:' && url.protocol === 'ws:' && !isLoopback(url.hostname)) {
    return err({ code: 'mixedContent', url: url.href, detail: null });
  }
  return ok(url.href);
}

/** `null` for an invalid URL. `URL.parse` does the same, but the oldest supported browsers and Node lack it. */
export function parseUrl(text: string): URL | null {
  return URL.canParse(text) ? new URL(text) : null;
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host.endsWith('.localhost') || host === '[::1]' || /^127(\.\d+){3}$/.test(host);
}

/** Makes a rejected URL safe to show. Any of the removed parts may contain credentials or a token. */
function withoutSecrets(text: string): string {
  return text
    .trim()
    .replace(/[?#].*$/s, '')
    .replace(/\/\/.*@/s, '//')
    .slice(0, 200);
}
