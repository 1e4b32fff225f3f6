import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { userInfo } from 'node:os';
import { err, ok, type Result } from '../../lib/result';
import type { Place } from '../http/place';
import type { Admission, HttpRefusal } from './admission';
import { browserTokens, oneTimeCodes, type Secrets } from './secrets';

const foreignOrigin: HttpRefusal = { status: 403, text: 'Only the pages of this service may use it.' };
const notSignedIn: HttpRefusal = { status: 401, text: 'This browser is not signed in. Run "conclave open".' };
const noMetricsToken: HttpRefusal = {
  status: 401,
  text: 'Send the token of --metrics-token-file as "Authorization: Bearer TOKEN", or use a signed-in browser.',
};
const invalidCode: HttpRefusal = {
  status: 403,
  text: 'This address has been used or has expired. Run "conclave open" for a new one.',
};

/** Decides who is let in: a browser that has opened a one-time address, on a page of this service. */
export class Gate {
  readonly #codes: Secrets;
  readonly #tokens: Secrets;
  readonly #port: number;
  readonly #standingCode: string | null;
  readonly #metricsToken: string | null;

  /** `standingCode`: a code that any number of browsers may use. */
  constructor(stateFolder: string, port: number, standingCode: string | null, metricsToken: string | null) {
    this.#codes = oneTimeCodes(stateFolder);
    this.#tokens = browserTokens(stateFolder);
    this.#port = port;
    this.#standingCode = standingCode;
    this.#metricsToken = metricsToken;
  }

  /** Applies to every request, so that a site whose name resolves to this machine gets nothing (DNS rebinding). */
  checkHost({ headers }: IncomingMessage): HttpRefusal | null {
    const hosts = ['127.0.0.1', 'localhost'].map((name) => new URL(`http://${name}:${String(this.#port)}`).host);
    if (hosts.includes(headers.host ?? '')) return null;
    const text = `This service responds only as ${hosts.join(' or ')}. A tunnel must use the same port number.`;
    return { status: 403, text };
  }

  /** Says who sent the request. */
  async admit(request: IncomingMessage, _place: Place): Promise<Result<Admission, HttpRefusal>> {
    if (!isFromOwnPage(request)) return err(foreignOrigin);
    const token = await this.#signedIn(request);
    if (!token.ok) return token;
    const person = { name: userInfo().username, role: 'administrator' } as const;
    return ok({ person, session: token.value, isStillValid: () => this.#tokens.isValid(token.value) });
  }

  /** Metrics are for the holder of their token, and for a signed-in browser, in which their address may be typed. */
  async checkMetrics(request: IncomingMessage): Promise<HttpRefusal | null> {
    const [, bearer] = /^Bearer +(\S+)$/i.exec(request.headers.authorization ?? '') ?? [];
    if (bearer !== undefined && this.#metricsToken !== null && isSame(bearer, this.#metricsToken)) return null;
    const isOwn = isFromOwnPage(request) || request.headers['sec-fetch-site'] === 'none';
    return isOwn && (await this.#signedIn(request)).ok ? null : noMetricsToken;
  }

  async #signedIn(request: IncomingMessage): Promise<Result<string, HttpRefusal>> {
    // Another server on this machine can set a cookie of the same name, so there may be several.
    for (const token of this.#cookies(request)) if (await this.#tokens.isValid(token)) return ok(token);
    return err(notSignedIn);
  }

  /** Exchanges a code for a `Set-Cookie` header. `null`: the browser is signed in already. */
  async signIn(request: IncomingMessage, code: string): Promise<Result<string | null, HttpRefusal>> {
    if (!isFromOwnPage(request)) return err(foreignOrigin);
    const isValid =
      (this.#standingCode !== null && isSame(code, this.#standingCode)) || (await this.#codes.useUp(code));
    if ((await this.#signedIn(request)).ok) return ok(null);
    return isValid ? ok(this.#cookie(await this.#tokens.issue(), this.#tokens.lifetime)) : err(invalidCode);
  }

  /** Revokes a token, and returns the `Set-Cookie` header that removes it from the browser. */
  async signOut(token: string): Promise<string> {
    await this.#tokens.useUp(token);
    return this.#cookie('', 0);
  }

  /** Cookies ignore ports, so two services on one machine need different names. */
  get #cookieName(): string {
    return `conclave-${String(this.#port)}`;
  }

  #cookie(value: string, lifetime: number): string {
    return `${this.#cookieName}=${value}; Path=/; Max-Age=${String(lifetime / 1000)}; HttpOnly; SameSite=Strict`;
  }

  #cookies({ headers }: IncomingMessage): readonly string[] {
    const prefix = `${this.#cookieName}=`;
    const cookies = (headers.cookie ?? '').split(';').map((cookie) => cookie.trim());
    return cookies.filter((cookie) => cookie.startsWith(prefix)).map((cookie) => cookie.slice(prefix.length));
  }
}

/**
 * `SameSite` is not enough: pages on other ports of this machine count as the same site. Browsers send `Origin` with
 * everything except a plain GET, which says in `Sec-Fetch-Site` where it comes from.
 */
function isFromOwnPage({ method, headers }: IncomingMessage): boolean {
  if (headers.origin !== undefined) return headers.origin === `http://${headers.host ?? ''}`;
  return method === 'GET' && headers.upgrade === undefined && headers['sec-fetch-site'] === 'same-origin';
}

function isSame(one: string, other: string): boolean {
  // Hashed, because constant-time comparison requires equal lengths.
  const hash = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(hash(one), hash(other));
}
