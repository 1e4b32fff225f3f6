import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { freeBytes } from '#service/free-bytes.ts';
import { tcpOptions, tlsOptions, type ByteChannel, type ChannelEvents, type ChannelRoute } from './channel.ts';
import { givingWay, givingWayLate, type Pass } from './give-way.ts';
import { readGreeting, type ServerGreeting } from './greeting.ts';
import { serverAddress } from './server-urls.ts';
import { probeSilence } from './silence-probe.ts';
import { clientCertificateFault, fault, faultOf, type SocketFault } from './socket-fault.ts';

/** Servers send their INFO at once. One that waits for a handshake gives up after 2000 ms. */
const silentAfterMs = 750;

/** The client port of a server: reads the INFO, and switches to TLS before or after it. */
export class TcpChannel implements ByteChannel {
  #socket: Socket;
  #head = Buffer.alloc(0);
  #isOpen = false;
  #pass: Pass = (bytes: Uint8Array) => this.events.received(bytes);
  /** The server has asked for a client certificate, and has not sent anything since the handshake. */
  #awaitsVerdict = false;
  #silence: NodeJS.Timeout | undefined;
  #probe: Promise<unknown> = Promise.resolve();
  #whySilent: SocketFault | null = null;
  readonly #closing = new AbortController();

  constructor(
    private readonly route: ChannelRoute,
    private readonly events: ChannelEvents,
  ) {
    this.#socket = this.#watch(connect(tcpOptions(route)));
    this.#socket.once('connect', () => {
      if (route.tlsFirst) {
        this.#encrypt(() => (this.#whySilent = fault('notClientPort', 'it seems to be for monitoring or WebSocket')));
      } else this.#silence = setTimeout(() => this.#startProbe(), silentAfterMs);
    });
  }

  send(bytes: Uint8Array): void {
    if (this.#isOpen) this.#socket.write(bytes, () => freeBytes(bytes));
  }

  close(): void {
    clearTimeout(this.#silence);
    this.#closing.abort();
    this.#socket.destroy();
  }

  stalled(): SocketFault {
    return this.#whySilent ?? fault('timedOut');
  }

  #watch<S extends Socket>(socket: S): S {
    socket.on('data', (chunk: Buffer) => socket === this.#socket && this.#received(chunk));
    socket.on('error', (error) => this.#ended(faultOf(error, this.#hasCertificate())));
    socket.on('close', () => socket === this.#socket && this.#ended(null));
    return socket;
  }

  #encrypt(then: (socket: TLSSocket) => void): void {
    const socket = this.#watch(connectTls({ socket: this.#socket, ...tlsOptions(this.route) }));
    this.#socket = socket;
    socket.once('secureConnect', () => then(socket));
  }

  #received(chunk: Buffer): void {
    if (this.#isOpen) {
      this.#awaitsVerdict = false;
      this.#pass(chunk);
      return;
    }
    clearTimeout(this.#silence);
    this.#head = Buffer.concat([this.#head, chunk]);
    const greeting = readGreeting(this.#head);
    if (!greeting.ok) this.events.ended(greeting.error);
    else if (greeting.value !== null) this.#greeted(greeting.value.info, greeting.value.rest);
  }

  #greeted(info: ServerGreeting, rest: Buffer): void {
    const { needsTls, tlsFirst } = this.route;
    if (tlsFirst || !(needsTls || info.tls_required)) this.#open(this.#head, tlsFirst);
    else if (!info.tls_required && !info.tls_available) this.events.ended(fault('tlsNotOffered'));
    else if (rest.length > 0) this.events.ended(beforeHandshake(rest));
    else {
      this.#encrypt((socket) => {
        this.#awaitsVerdict = info.tls_verify === true;
        this.#open(vouchedFor(info, socket), true);
      });
    }
  }

  #open(greeting: Buffer, isEncrypted: boolean): void {
    this.#isOpen = true;
    this.#pass = (this.route.isBulk ? givingWay : givingWayLate)(this.#socket, (bytes) => this.events.received(bytes));
    this.events.opened(isEncrypted);
    this.events.received(greeting);
  }

  #startProbe(): void {
    this.#probe = probeSilence(this.route, this.#closing.signal).then((found) => (this.#whySilent = found));
  }

  #ended(found: SocketFault | null): void {
    const isBare = found === null || (found.code === 'unreachable' && found.cause === undefined);
    // The server's alert is lost if our first write meets the closed socket before we have read it.
    if (isBare && this.#awaitsVerdict) this.events.ended(clientCertificateFault(this.#hasCertificate()));
    else if (found?.cause === 'tlsNotOffered' && this.route.tlsFirst) this.events.ended(fault('handshakeNotFirst'));
    else if (!isBare || this.#isOpen) this.events.ended(found);
    else {
      const closed = { code: 'unreachable', detail: 'the other side closed the connection' } as const;
      void this.#probe.then(() => this.events.ended(this.#whySilent ?? found ?? closed));
    }
  }

  #hasCertificate(): boolean {
    return Boolean(this.route.tls.certificate);
  }
}

/** Anyone on the path can have written such bytes, so they end the dial. A server that is full does it too. */
function beforeHandshake(bytes: Buffer): SocketFault {
  return bytes.includes('connections exceeded')
    ? { code: 'connectionLimit', detail: null }
    : { code: 'unknown', detail: 'unencrypted data before the TLS handshake' };
}

/**
 * An INFO from before the handshake can have been altered, to advertise a host for which the forger has a certificate.
 * So only the names that this server's certificate covers are kept, and IP addresses, which are verified against the
 * configured names.
 */
function vouchedFor(info: ServerGreeting, socket: TLSSocket): Buffer {
  const certificate = socket.getPeerX509Certificate();
  const connect_urls = info.connect_urls?.filter((url) => {
    const host = serverAddress(url)?.host;
    return host !== undefined && (isIP(host) !== 0 || certificate?.checkHost(host) !== undefined);
  });
  return Buffer.from(`INFO ${JSON.stringify({ ...info, connect_urls })}\r\n`);
}
