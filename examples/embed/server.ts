/** The back end of the host: its own sessions, its page, and the one route that a frame needs, `POST /api/token`. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';

/** What the host knows of someone who is signed in. */
export interface Person {
  /** For the audit log. */
  name: string;
  /** Shown in the host's page. */
  project: string;
  /** Its public key in operator mode, otherwise its name. */
  account: string;
  /** Only for the service. */
  role: 'viewer' | 'operator' | 'administrator';
  scopes: readonly string[];
  /** To which the person may publish; only for JWTs. */
  subjects?: readonly string[];
}

export interface Token {
  id?: string;
  kind: string;
  value: string;
  expiresAt: number;
}

export interface Tokens {
  issue: (person: Person, userPublicKey?: string) => Promise<Token>;
  revoke?: (id: string) => Promise<unknown>;
}

type Reply = [status: number, body: Buffer | object, headers?: Record<string, string>];

const file = (name: string) => readFileSync(new URL(`public/${name}`, import.meta.url));

export async function startHost({
  port,
  conclave,
  tokens,
  person,
}: {
  port: number;
  /** Its base URL, without a trailing slash. */
  conclave: string;
  tokens: Tokens;
  /** Whom the printed address signs in. */
  person: Person;
}): Promise<{ address: string; close: () => void }> {
  const origin = `http://localhost:${port}`;
  const code = randomUUID();
  const cookie = `session-${port}`;
  // `issued` holds the tokens' expiries, by id.
  const sessions = new Map<string, { person: Person; issued: Map<string, number> }>();
  const policy = [
    ...["default-src 'none'", "style-src 'self'", "img-src 'self'", "connect-src 'self'", "base-uri 'none'"],
    ...["form-action 'none'", "frame-ancestors 'none'", "require-trusted-types-for 'script'", "trusted-types 'none'"],
    // All that the frame needs of the host's policy.
    `script-src 'self' ${conclave}/conclave-embed.js`,
    `frame-src ${new URL(conclave).origin}`,
  ].join('; ');

  async function respond({ method, url = '/', headers }: IncomingMessage): Promise<Reply> {
    // Otherwise another site could reach this one under its own name, or make the user's browser post to it.
    if (headers.host !== `localhost:${port}`) return [421, { error: `Open ${origin}` }];
    if (method !== 'GET' && headers.origin !== origin) return [403, { reason: 'denied' }];
    const { pathname, searchParams } = new URL(origin + url);
    const id = new RegExp(`(?:^|; )${cookie}=([\\w-]+)`).exec(headers.cookie ?? '')?.[1] ?? '';
    const session = sessions.get(id);

    switch (`${method} ${pathname}`) {
      case 'POST /api/sign-in': {
        // YOUR SIGN-IN GOES HERE: authenticate the person, then look up their account and rights in your own records.
        if (headers.authorization !== `Bearer ${code}`) return [401, { reason: 'login-required' }];
        const created = session ? id : randomUUID();
        sessions.set(created, session ?? { person, issued: new Map<string, number>() });
        return [200, {}, { 'set-cookie': `${cookie}=${created}; Path=/; HttpOnly; SameSite=Strict` }];
      }
      case 'GET /api/session':
        return [200, { conclave, person: session?.person ?? null }];
      case 'POST /api/token': {
        if (!session) return [401, { reason: 'login-required' }];
        // The request supplies the frame's public key and nothing else. All rights come from the session.
        const key = searchParams.get('key') ?? undefined;
        if (key !== undefined && !/^U[A-Z2-7]{55}$/.test(key)) return [400, { reason: 'denied' }];
        const token = await tokens.issue(session.person, key);
        for (const [old, expiresAt] of session.issued) if (expiresAt < Date.now()) session.issued.delete(old);
        if (token.id !== undefined) session.issued.set(token.id, token.expiresAt);
        // A sign-out may have come in between.
        return sessions.has(id) ? [200, token] : [401, { reason: 'login-required' }];
      }
      case 'POST /api/sign-out':
        sessions.delete(id);
        for (const issued of session?.issued.keys() ?? []) await tokens.revoke?.(issued);
        return [200, {}, { 'set-cookie': `${cookie}=; Path=/; Max-Age=0` }];
      case 'GET /host.js':
        return [200, file('host.js'), { 'content-type': 'text/javascript' }];
      case 'GET /host.css':
        return [200, file('host.css'), { 'content-type': 'text/css' }];
      case 'GET /logo.svg':
        return [200, file('logo.svg'), { 'content-type': 'image/svg+xml' }];
    }
    const isPage = method === 'GET' && /^\/(jetstream(\/|$)|$)/.test(pathname);
    return isPage ? [200, file('index.html'), { 'content-type': 'text/html; charset=utf-8' }] : [404, {}];
  }

  async function handle(request: IncomingMessage, response: ServerResponse) {
    const [status, body, headers] = await respond(request).catch((error: unknown): Reply => {
      console.error(`${request.method} ${request.url}: ${error instanceof Error ? error.message : String(error)}`);
      return [502, { reason: 'unavailable' }];
    });
    response.writeHead(status, {
      'content-type': 'application/json',
      'content-security-policy': policy,
      'x-content-type-options': 'nosniff',
      'cache-control': 'no-store',
      ...headers,
    });
    response.end(Buffer.isBuffer(body) ? body : JSON.stringify(body));
  }

  const server = createServer((request, response) => void handle(request, response));
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    address: `${origin}/#code=${code}`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
