import { STATUS_CODES, type IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import type { DurationMs } from '../../domain/base/time';
import type { Admission, HttpRefusal } from '../access/admission';
import type { Gate } from '../access/gate';
import type { ServedClusters } from '../served-cluster';
import { securityHeaders } from './headers.mjs';
import { servePageSocket } from './page-socket';
import { placeOf } from './place';

/** A page that is gone without closing its socket would keep its watches, and their polls, alive (ms). */
const pingEvery: DurationMs = 30_000;
/** Servers accept messages of up to 64 MiB, and a page may publish one (bytes). */
const maxMessageBytes = 65 * 1024 * 1024;

interface OpenPage {
  readonly admission: Admission;
  isResponding: boolean;
}

/** The sockets of all open pages: admits them, and closes those that are dead or no longer signed in. */
export class PageSockets {
  readonly #server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: maxMessageBytes,
    perMessageDeflate: { zlibDeflateOptions: { level: 1 } },
  });
  readonly #pages = new Map<WebSocket, OpenPage>();
  readonly #timer = setInterval(() => this.#check(), pingEvery);

  constructor(
    private readonly gate: Gate,
    private readonly clusters: ServedClusters,
  ) {}

  async upgrade(request: IncomingMessage, connection: Duplex, head: Buffer): Promise<void> {
    connection.on('error', () => connection.destroy());
    const place = placeOf(request, this.clusters);
    const foreign = this.gate.checkHost(request);
    if (foreign !== null || !place.ok || place.value.target.pathname !== '/engine') {
      refuse(connection, foreign ?? noSuchSocket);
      return;
    }
    const { cluster, target } = place.value;
    const admitted = await this.gate.admit(request, place.value);
    if (!admitted.ok) {
      refuse(connection, admitted.error);
      return;
    }
    this.#server.handleUpgrade(request, connection, head, (socket) => {
      const page: OpenPage = { admission: admitted.value, isResponding: true };
      this.#pages.set(socket, page);
      socket.on('pong', () => (page.isResponding = true));
      socket.on('error', () => socket.terminate());
      socket.on('close', () => this.#pages.delete(socket));
      servePageSocket(socket, target.searchParams.get('build'), cluster, page.admission.person);
    });
  }

  /** Closes the pages of a session that has ended. */
  closeAllOf(session: string): void {
    for (const [socket, page] of this.#pages) if (page.admission.session === session) socket.close(1008, 'signed out');
  }

  close(): void {
    clearInterval(this.#timer);
    this.#server.close();
    for (const socket of this.#pages.keys()) socket.close(1012, 'the service is stopping');
  }

  #check(): void {
    for (const [socket, page] of this.#pages) {
      if (page.isResponding) socket.ping();
      else socket.terminate();
      page.isResponding = false;
      void page.admission.isStillValid().then((isValid) => {
        if (!isValid) this.closeAllOf(page.admission.session);
      });
    }
  }
}

const noSuchSocket: HttpRefusal = { status: 404, text: 'There is no such socket.' };

function refuse(connection: Duplex, { status, text }: HttpRefusal): void {
  const head = [
    `HTTP/1.1 ${String(status)} ${STATUS_CODES[status] ?? ''}`,
    'Connection: close',
    'Content-Type: text/plain',
    ...Object.entries(securityHeaders({ wsOrigins: [] })).map(([name, value]) => `${name}: ${value}`),
  ];
  connection.end(`${head.join('\r\n')}\r\n\r\n${text}\n`, () => connection.destroy());
}
