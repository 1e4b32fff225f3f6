import type { WireEvent, WireSocket } from '#transport/wire.ts';
import type { ByteChannel, ChannelRoute } from './channel.ts';
import { parseInfo } from './greeting.ts';
import { ProtocolWatch } from './protocol-watch.ts';
import { fault, type SocketFault } from './socket-fault.ts';
import { TcpChannel } from './tcp-channel.ts';
import { webSocketChannel } from './web-socket-channel.ts';
import { WholeMessages } from './whole-messages.ts';

/** A connection to a server that looks like a WebSocket to the dial and to nats.ws. */
export class ServerSocket implements WireSocket {
  /** These four are set or read by nats.ws. */
  onmessage: ((event: { readonly data: ArrayBuffer }) => void) | null = null;
  onerror: ((event: { readonly message: string }) => void) | null = null;
  onclose: ((event: { readonly reason: string; readonly wasClean: boolean }) => void) | null = null;
  readonly bufferedAmount = 0;

  readonly #channel: ByteChannel;
  readonly #listeners: { readonly type: string; readonly listener: (event: WireEvent) => void }[] = [];
  readonly #protocol = new ProtocolWatch((line) => this.#line(line));
  readonly #messages = new WholeMessages();
  #isEncrypted = false;
  #isGreeted = false;
  #isSignedIn = false;
  #isEnded = false;
  #advertised: readonly string[] = [];
  /** Text of the last line, if it was an `-ERR`. */
  #lastError = '';
  #fault: SocketFault | null = null;

  /** @param onAdvertised gets the URLs of the cluster's servers, from a server that has accepted our credentials */
  constructor(
    private readonly route: ChannelRoute,
    private readonly onAdvertised: (urls: readonly string[]) => void,
  ) {
    const events = {
      opened: (isEncrypted: boolean) => {
        this.#isEncrypted = isEncrypted;
        this.#emit({ type: 'open' });
      },
      received: (data: Uint8Array) => this.#received(data),
      ended: (found: SocketFault | null) => this.#end(found),
    };
    this.#channel = route.address.isWebSocket ? webSocketChannel(route, events) : new TcpChannel(route, events);
  }

  /** Why the socket ended, unless the server said why or gave no reason. */
  get fault(): SocketFault | null {
    return this.#fault;
  }

  addEventListener(type: string, listener: (event: WireEvent) => void): void {
    this.#listeners.push({ type, listener });
  }

  send(data: ArrayBuffer): void {
    if (!this.#isEnded) this.#channel.send(new Uint8Array(data));
  }

  close(): void {
    this.#end(this.#isGreeted ? null : this.#channel.stalled());
  }

  #received(bytes: Uint8Array): number {
    if (this.#isEnded) return 0;
    const whole = this.#protocol.feed(bytes);
    if (whole === null) {
      this.#end(fault('notClientPort', 'it does not speak the NATS protocol'));
      return 0;
    }
    this.#emit({ type: 'message', data: bytes });
    const data = this.#messages.take(bytes, whole);
    if (data !== null) this.onmessage?.({ data });
    return data?.byteLength ?? 0;
  }

  #line(line: string): void {
    this.#isGreeted = true;
    this.#lastError = line.startsWith('-ERR') ? line.slice(4).trim() : '';
    const advertised = parseInfo(line)?.connect_urls;
    const isFirstPong = line === 'PONG' && !this.#isSignedIn;
    this.#isSignedIn ||= isFirstPong;
    this.#advertised = advertised ?? this.#advertised;
    if (!this.#isSignedIn || (advertised === undefined && !isFirstPong)) return;
    // What was learned over TLS is never dialled without it.
    const [plain, secure] = this.route.address.isWebSocket ? ['ws', 'wss'] : ['nats', 'tls'];
    this.onAdvertised(this.#advertised.map((listener) => `${this.#isEncrypted ? secure : plain}://${listener}`));
  }

  #end(found: SocketFault | null): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    const reason = this.#lastError;
    this.#fault = reason === '' ? found : null;
    this.#channel.close();
    // Like a WebSocket, never from within `close`, and after the last message has been processed.
    setImmediate(() => {
      // Before the INFO, only an error ends the library's dial.
      if (!this.#isGreeted) this.onerror?.({ message: '' });
      this.#emit({ type: 'close', reason });
      this.onclose?.({ reason, wasClean: true });
    });
  }

  #emit(event: WireEvent): void {
    for (const { type, listener } of this.#listeners) if (type === event.type) listener(event);
  }
}
