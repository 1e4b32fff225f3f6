import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ClientTls } from '#scripts/cluster/config.ts';

/** The client port of a server on 127.0.0.1, with as much of a WebSocket's interface as nats.ws uses. */
export class ClientPortSocket {
  bufferedAmount = 0;
  onmessage: ((event: { data: Buffer }) => void) | undefined;
  onerror: ((event: Error) => void) | undefined;
  onclose: ((event: { wasClean: boolean }) => void) | undefined;
  #socket: Socket;

  constructor(port: number, tls: ClientTls | undefined) {
    const plain = connect({ host: '127.0.0.1', port, noDelay: true });
    this.#socket = plain;
    plain.on('error', (error) => this.onerror?.(error));
    plain.on('close', () => this.onclose?.({ wasClean: true }));
    if (tls === undefined) plain.on('data', (data: Buffer) => this.onmessage?.({ data }));
    else if (tls.handshakeFirst) plain.once('connect', () => this.#encrypt(tls));
    // On loopback the INFO arrives in one piece.
    else
      plain.once('data', (data: Buffer) => this.#encrypt(tls).once('secureConnect', () => this.onmessage?.({ data })));
  }

  send(data: ArrayBuffer): void {
    this.#socket.write(new Uint8Array(data));
  }

  close(): void {
    this.#socket.destroySoon();
  }

  #encrypt({ certificates: { caFile, client } }: ClientTls) {
    const [ca, cert, key] = [caFile, client.certFile, client.keyFile].map((file) => readFileSync(file));
    // The servers are our own, whatever name a test has put into their certificate.
    const socket = connectTls({ socket: this.#socket, ca, cert, key, checkServerIdentity: () => undefined });
    socket.on('data', (data: Buffer) => this.onmessage?.({ data }));
    socket.on('error', (error: Error) => this.onerror?.(error));
    this.#socket = socket;
    return socket;
  }
}
