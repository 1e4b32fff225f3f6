import { STATUS_CODES, type IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { limitsOf, tenantLimits } from '#contract/limits.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { frameProtocol } from '#domain/session/access/frame-tokens.ts';
import { browserKeyProtocol } from '#domain/session/access/sign-in.ts';
import type { Admission, HttpRefusal } from '#service/access/admission.ts';
import type { Gate } from '#service/access/gate.ts';
import { holderKey, rightsKey } from '#service/access/holder.ts';
import { noTenants } from '#service/access/refusals.ts';
import type { ServedClusters } from '#service/served-cluster.ts';
import { securityHeaders } from './headers.ts';
import { fitsAnotherPage, spareMemory } from './page-memory.ts';
import type { PageLine } from './page-line.ts';
import { placeOf } from './place.ts';

/** A page that is gone without closing its socket would keep its watches, and their polls, alive (ms). */
const pingEvery: DurationMs = 30_000;
/** How soon a page notices that its session has ended or its role has changed (ms). */
const readmitEvery: DurationMs = 1000;
/** A page that does not confirm the close is cut off (ms). */
const closeTimeout: DurationMs = 500;
/** Of an unpacked request. Each page keeps one (bytes). */
const largestChunk = 64 * 1024;
const maxPages = 2000;
/** So that one person cannot take them all. */
const maxPagesOfPerson = 200;
/** So that those who run the cluster always get in. */
const maxPagesOfTenants = 1500;
/** So many get in whatever else has taken the memory, or nobody could look into that. Tenants cannot use them up. */
const leastPages = 20;

interface OpenPage {
  admission: Admission;
  /** Its id. The same session may have other rights in another. */
  readonly cluster: string;
  readonly close: PageLine['close'];
  readonly openedAt: number;
  isResponding: boolean;
}

/** The sockets of all open pages: admits them, and closes those that are dead or no longer signed in. */
export class PageSockets {
  readonly #pages = new Map<WebSocket, OpenPage>();
  readonly #timers = [setInterval(() => this.#ping(), pingEvery), setInterval(() => this.#readmit(), readmitEvery)];
  #isClosed = false;

  constructor(
    private readonly gate: Gate,
    private readonly clusters: ServedClusters,
    private readonly spareBytes = spareMemory,
  ) {}

  async upgrade(request: IncomingMessage, connection: Duplex, head: Buffer): Promise<void> {
    connection.on('error', () => connection.destroy());
    const foreign = this.gate.site.enter(request);
    const place = placeOf(request, this.clusters);
    if (foreign !== null || !place.ok || place.value.target.pathname !== '/engine') {
      refuse(connection, foreign ?? noSuchSocket);
      return;
    }
    const { cluster, target } = place.value;
    const admitted = await this.gate.admit(request, place.value);
    if (!admitted.ok || this.#isClosed || !this.hasRoomFor(admitted.value)) {
      if (!admitted.ok) this.gate.log.responded(request, admitted.error.status, place.value);
      refuse(connection, admitted.ok ? tooManyPages : admitted.error);
      return;
    }
    const { person, renewal } = admitted.value;
    if (person.account !== undefined && cluster.hasSharedPrefix) {
      refuse(connection, noTenants);
      return;
    }
    const server = socketServer(limitsOf(person).messageBytes);
    if (renewal !== undefined) server.on('headers', (headers) => headers.push(`Set-Cookie: ${renewal}`));
    server.handleUpgrade(request, connection, head, (socket) => {
      const reach = async () =>
        (await this.gate.clustersOf({ request, target }, this.clusters, 'startHandover')).map(({ id }) => id);
      const close = cluster.servePage(socket, target.searchParams.get('build'), person, reach);
      const page: OpenPage = {
        admission: admitted.value,
        cluster: cluster.id,
        close,
        openedAt: performance.now(),
        isResponding: true,
      };
      this.#pages.set(socket, page);
      socket.on('pong', () => (page.isResponding = true));
      for (const sign of ['pong', 'message']) socket.on(sign, () => page.admission.noteContact?.());
      // The library has begun to close it. Its close frame, with the reason, may wait behind a message being compressed.
      socket.on('error', () => cutOffSoon(socket));
      socket.on('close', () => this.#pages.delete(socket));
    });
  }

  /** How many pages a session has open. */
  countOf(session: string): number {
    return [...this.#pages.values()].filter(({ admission }) => admission.session === session).length;
  }

  /** Gives the pages of a session its newest admission, since one by a proxy or a frame token lasts only minutes. */
  renew(admission: Admission, cluster: string): void {
    for (const [socket, page] of this.#pages) {
      if (page.admission.session !== admission.session || page.cluster !== cluster) continue;
      if (rightsKey(page.admission.person) === rightsKey(admission.person)) page.admission = admission;
      else expel(socket, page);
    }
  }

  /** Closes the pages of a session that has ended. */
  closeAllOf(session: string): void {
    for (const [socket, page] of this.#pages) if (page.admission.session === session) expel(socket, page);
  }

  close(): void {
    for (const timer of this.#timers) clearInterval(timer);
    this.#isClosed = true;
    for (const page of this.#pages.values()) page.close(1012, 'the service is stopping');
  }

  hasRoomFor({ person }: Admission): boolean {
    const holder = holderKey(person);
    const people = [...this.#pages.values()].map(({ admission }) => admission.person);
    const own = people.filter((other) => holderKey(other) === holder);
    if (people.length >= maxPages || own.length >= maxPagesOfPerson) return false;
    const openedAt = [...this.#pages.values()].map((page) => page.openedAt);
    const accounts = people.flatMap(({ account }) => account ?? []);
    const isAmongFirst = people.length - (person.account === undefined ? accounts.length : 0) < leastPages;
    if (!isAmongFirst && !fitsAnotherPage(openedAt, performance.now(), this.spareBytes())) return false;
    if (person.account === undefined) return true;
    const ofAccount = accounts.filter((account) => account === person.account);
    return accounts.length < maxPagesOfTenants && ofAccount.length < tenantLimits.pages;
  }

  #ping(): void {
    for (const [socket, page] of this.#pages) {
      if (page.isResponding) socket.ping();
      else socket.terminate();
      page.isResponding = false;
    }
  }

  #readmit(): void {
    for (const [socket, page] of this.#pages) {
      const { admission } = page;
      const check = admission.isStillValid().catch(() => false);
      void check.then((isValid) => {
        if (!isValid && page.admission === admission) expel(socket, page);
      });
    }
  }
}

function socketServer(maxPayload: number): WebSocketServer {
  // Each chunk takes a turn of the event loop, while the requests of other pages queue.
  const chunkSize = Math.min(maxPayload / 4, largestChunk);
  const perMessageDeflate = { zlibDeflateOptions: { level: 1 }, zlibInflateOptions: { chunkSize } };
  // By default the first is sent back, which may be a token.
  const handleProtocols = (offered: Set<string>) =>
    [frameProtocol, browserKeyProtocol].find((name) => offered.has(name)) ?? false;
  return new WebSocketServer({ noServer: true, clientTracking: false, maxPayload, perMessageDeflate, handleProtocols });
}

/** From now on, the page runs nothing. The page asks why, and comes back if it may. */
function expel(socket: WebSocket, page: OpenPage): void {
  page.close(1008, 'the session has ended or changed');
  cutOffSoon(socket);
}

function cutOffSoon(socket: WebSocket): void {
  setTimeout(() => socket.terminate(), closeTimeout).unref();
}

const noSuchSocket: HttpRefusal = { status: 404, text: 'There is no such socket.' };
const tooManyPages: HttpRefusal = { status: 503, text: 'Too many pages are open.' };

function refuse(connection: Duplex, { status, text }: HttpRefusal): void {
  const head = [
    `HTTP/1.1 ${String(status)} ${STATUS_CODES[status] ?? ''}`,
    'Connection: close',
    'Content-Type: text/plain',
    ...Object.entries(securityHeaders({ wsOrigins: [] })).map(([name, value]) => `${name}: ${value}`),
  ];
  connection.end(`${head.join('\r\n')}\r\n\r\n${text}\n`, () => connection.destroy());
}
