import { frameParameter, frameProtocol } from '#domain/session/access/frame-tokens.ts';
import { browserKeyHeader, browserKeyProtocol } from '#domain/session/access/sign-in.ts';
import { browserKey } from './browser-key.ts';

/** How a page says who it is, besides the cookies that its browser adds. */
interface Presentation {
  readonly query: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string>>;
  /** For its socket, which can have no headers. */
  readonly protocols: readonly string[];
}

/** `null`: the page is no frame. Empty: it has no token now. */
let frameToken: string | null = null;

/** From now on, the service judges this page by this token alone, and refuses it if it is empty. `null` undoes that. */
export function presentFrameToken(token: string | null): void {
  frameToken = token;
}

/** The id of the wall that this page is. Its requests name it, and are then judged by that wall's cookie alone. */
export function ownWall(): string | null {
  return location.pathname.endsWith('/wall.html') ? new URLSearchParams(location.search).get('wall') : null;
}

/** A person's page adds the browser's key if it has one, a wall also its id, and a frame only its token. */
export function presentation(token = frameToken): Presentation {
  if (token === null) {
    const wall = ownWall();
    const query = wall === null ? {} : { wall };
    const key = browserKey();
    if (key === null) return { query, headers: {}, protocols: [] };
    const protocols = [browserKeyProtocol, `${browserKeyProtocol}.${key}`];
    return { query, headers: { [browserKeyHeader]: key }, protocols };
  }
  const query = { [frameParameter]: '' };
  if (token === '') return { query, headers: {}, protocols: [] };
  return { query, headers: { Authorization: `Bearer ${token}` }, protocols: [frameProtocol, token] };
}

/** A link carries cookies, and no header. */
export function canFollowLinks(): boolean {
  return frameToken === null;
}

export interface ServiceRequest extends Omit<RequestInit, 'headers'> {
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Sends a request to the service that served this page. `path` is relative to the page. */
export function askService(path: string, request: ServiceRequest = {}, shown = presentation()): Promise<Response> {
  const { query, headers, ...init } = request;
  const search = new URLSearchParams({ ...shown.query, ...query }).toString();
  return fetch(search === '' ? path : `${path}?${search}`, {
    ...init,
    headers: { ...headers, ...shown.headers },
    cache: 'no-store',
    // Under the page's own policy, `no-referrer`, some browsers send the origin "null".
    referrerPolicy: 'same-origin',
  });
}
