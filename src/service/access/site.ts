import type { IncomingMessage } from 'node:http';
import type { DurationMs } from '#domain/base/time.ts';
import { browserKeyHeader, browserKeyProtocol } from '#domain/session/access/sign-in.ts';
import { isLoopback } from './addresses.ts';
import type { HttpRefusal } from './admission.ts';
import { decrypt, encrypt } from './cipher.ts';
import type { Exposure } from './exposure.ts';
import { protocolsOf } from './secrets.ts';

/** Where browsers reach the service. `X-Forwarded-Host` and its like are never read, because anyone can send them. */
export class Site {
  /** Without a trailing slash. */
  readonly url: string;
  /** The path under which a proxy shows the service, such as `/conclave`. Empty at the root. */
  private readonly prefix: string;
  readonly #main: URL;
  readonly #hosts: readonly string[];

  /** The first address is the one that is printed. Others differ from it only in the host's name. */
  constructor(main: URL, ...others: readonly URL[]) {
    this.#main = main;
    this.#hosts = [main, ...others].map(({ host }) => host);
    this.prefix = main.pathname.replace(/\/$/, '');
    this.url = `${main.origin}${this.prefix}`;
  }

  /**
   * Applies to every request, so that a site whose name resolves to this machine gets nothing (DNS rebinding). Removes
   * the prefix from the request's URL, unless the proxy has.
   */
  enter(request: IncomingMessage): HttpRefusal | null {
    if (!this.#isOwnHost(request)) return this.#foreignHost();
    const { url = '/' } = request;
    if (url === this.prefix) return { status: 308, text: `See ${this.url}/`, headers: { Location: `${this.url}/` } };
    if (url.startsWith(`${this.prefix}/`)) request.url = url.slice(this.prefix.length);
    return null;
  }

  #isOwnHost({ headers }: IncomingMessage): boolean {
    return this.#hosts.includes(headers.host ?? '');
  }

  #foreignHost(): HttpRefusal {
    const advice = isLoopback(this.#main.hostname)
      ? 'A tunnel must use the same port number. For another address, start the service with --url.'
      : 'A proxy must pass on the Host header.';
    return { status: 403, text: `This service responds only as ${this.#hosts.join(' or ')}. ${advice}` };
  }

  /** For the pages' policy, because Safari does not count a page's own WebSocket as 'self'. */
  socketOrigins(request: IncomingMessage): readonly string[] {
    return this.#isOwnHost(request) ? [this.#originOf(request).replace('http', 'ws')] : [];
  }

  /**
   * `SameSite` is not enough: pages on other ports and sibling domains count as the same site. Browsers send `Origin`
   * with everything except a plain GET, which says in `Sec-Fetch-Site` where it comes from. Over plain HTTP beyond
   * loopback they omit that too. Such a GET is let through: it changes nothing, and no other origin can read the reply.
   */
  isFromOwnPage(request: IncomingMessage): boolean {
    const { method, headers } = request;
    if (headers.origin !== undefined) return headers.origin === this.#originOf(request);
    if (method !== 'GET' || headers.upgrade !== undefined) return false;
    const source = headers['sec-fetch-site'];
    return source === undefined ? !this.#isSecure && !isLoopback(this.#main.hostname) : source === 'same-origin';
  }

  /** A `Set-Cookie` header. `kind` tells this service's cookies apart; a person's has none. Lifetime 0 removes it. */
  cookie(value: string, lifetime: DurationMs, kind = '', sameSite: 'Strict' | 'Lax' = 'Strict'): string {
    const attributes = `Path=/; Max-Age=${String(lifetime / 1000)}; ${this.#isSecure ? 'Secure; ' : ''}HttpOnly`;
    return `${this.#cookieName(kind)}=${value}; ${attributes}; SameSite=${sameSite}`;
  }

  /** The cookie of a sign-in. Every server on this host receives it, so it is encrypted if the page has a key. */
  sessionCookie(request: IncomingMessage, token: string, lifetime: DurationMs, kind = ''): string {
    const key = browserKeyOf(request);
    return this.cookie(key === null ? token : encrypt(token, key), lifetime, kind);
  }

  /** Whether the page has a key, but a cookie that works without it. */
  isExposed(request: IncomingMessage, token: string): boolean {
    return browserKeyOf(request) !== null && this.#sentCookies(request, '').includes(token);
  }

  /**
   * A link carries no key, so these `Set-Cookie` headers let one through to the path of this request, which no other
   * server may be able to guess.
   */
  cookiesForLink(request: IncomingMessage): readonly string[] {
    const [path = ''] = (request.url ?? '').split('?');
    if (!/^[\w/-]+$/.test(path)) return [];
    const attributes = `Path=${this.prefix}${path}; Max-Age=${String(linkLasts / 1000)}; HttpOnly; SameSite=Strict`;
    const tokens = this.#sentCookies(request, '').flatMap((value) => opened(value, request) ?? []);
    return tokens.map((token) => `${this.#cookieName('')}=${token}; ${attributes}`);
  }

  /** Another server on this host can set a cookie of the same name, so there may be several. */
  cookies(request: IncomingMessage, kind = ''): readonly string[] {
    return this.#sentCookies(request, kind).map((value) => opened(value, request) ?? value);
  }

  #sentCookies({ headers }: IncomingMessage, kind: string): readonly string[] {
    const start = `${this.#cookieName(kind)}=`;
    const cookies = (headers.cookie ?? '').split(';').map((cookie) => cookie.trim());
    const values = cookies.filter((cookie) => cookie.startsWith(start)).map((cookie) => cookie.slice(start.length));
    return values.slice(0, maxCookies);
  }

  /** Cookies ignore ports, so two services on one host need different names. No sibling domain can set a `__Host-`. */
  #cookieName(kind: string): string {
    const port = this.#main.port || (this.#isSecure ? '443' : '80');
    const name = `conclave-${port}${this.prefix.replaceAll('/', '.')}${kind === '' ? '' : `-${kind}`}`;
    return this.#isSecure ? `__Host-${name}` : name;
  }

  #originOf({ headers }: IncomingMessage): string {
    return `${this.#main.protocol}//${headers.host ?? ''}`;
  }

  get #isSecure(): boolean {
    return this.#main.protocol === 'https:';
  }
}

/** Each costs a look at the disk. */
const maxCookies = 8;
/** As long as a download is kept (ms). */
const linkLasts: DurationMs = 3_600_000;

function browserKeyOf(request: IncomingMessage): string | null {
  const start = `${browserKeyProtocol}.`;
  const offered = protocolsOf(request).find((word) => word.startsWith(start));
  const key = request.headers[browserKeyHeader] ?? offered?.slice(start.length);
  return typeof key === 'string' ? key : null;
}

/** `null`: the cookie is not encrypted with the key of this request. */
function opened(cookie: string, request: IncomingMessage): string | null {
  const key = browserKeyOf(request);
  return key === null ? null : decrypt(cookie, key);
}

/** Without `--url`, the service is reached on this machine, at the address and port that it listens on. */
export function siteOf({ url, address }: Exposure, port: number): Site {
  if (url !== null) return new Site(url);
  const at = (host: string) => new URL(`http://${host}:${String(port)}`);
  return new Site(at(address.includes(':') ? `[${address}]` : address), at('localhost'));
}
