// @ts-check
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';

/** The client port of a server on 127.0.0.1, with as much of a WebSocket's interface as nats.ws uses. */
export class ClientPortSocket {
  bufferedAmount = 0;
  /** @type {((event: { data: Buffer }) => void) | undefined} */
  onmessage;
  /** @type {((event: Error) => void) | undefined} */
  onerror;
  /** @type {((event: { wasClean: boolean }) => void) | undefined} */
  onclose;
  #socket;

  /**
   * @param {number} port
   * @param {import('../cluster/config.mjs').ClientTls | undefined} tls
   */
  constructor(port, tls) {
    const plain = connect({ host: '127.0.0.1', port, noDelay: true });
    this.#socket = plain;
    plain.on('error', (error) => this.onerror?.(error));
    plain.on('close', () => this.onclose?.({ wasClean: true }));
    if (tls === undefined) plain.on('data', (data) => this.onmessage?.({ data }));
    else if (tls.handshakeFirst) plain.once('connect', () => this.#encrypt(tls));
    // On loopback the INFO arrives in one piece.
    else plain.once('data', (data) => this.#encrypt(tls).once('secureConnect', () => this.onmessage?.({ data })));
  }

  /** @param {ArrayBuffer} data */
  send(data) {
    this.#socket.write(new Uint8Array(data));
  }

  close() {
    this.#socket.destroySoon();
  }

  /** @param {import('../cluster/config.mjs').ClientTls} tls */
  #encrypt({ certificates: { caFile, client } }) {
    const [ca, cert, key] = [caFile, client.certFile, client.keyFile].map((file) => readFileSync(file));
    // The servers are our own, whatever name a test has put into their certificate.
    const socket = connectTls({ socket: this.#socket, ca, cert, key, checkServerIdentity: () => undefined });
    socket.on('data', (data) => this.onmessage?.({ data }));
    socket.on('error', (error) => this.onerror?.(error));
    this.#socket = socket;
    return socket;
  }
}
