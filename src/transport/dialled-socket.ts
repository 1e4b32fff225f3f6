import type { WireSocket } from './wire.ts';

/** A socket that we own. The library sees only its messages. */
export class DialledSocket {
  readonly closed: Promise<{ readonly closed: true }>;
  reason = '';
  opened = false;
  messages = 0;
  /** Text of the last message, if it was an `-ERR`. */
  #lastError = '';
  #socket: WireSocket | null = null;
  #resolve: () => void = () => undefined;

  constructor(readonly url: string) {
    this.closed = new Promise((resolve) => (this.#resolve = () => resolve({ closed: true })));
  }

  watch(socket: WireSocket): WireSocket {
    this.#socket = socket;
    socket.addEventListener('open', () => (this.opened = true));
    socket.addEventListener('message', (event) => {
      this.messages += 1;
      this.#lastError = errorIn(event.data);
    });
    socket.addEventListener('close', (event) => {
      // A server that closes with unread input resets the connection (RST). Its -ERR arrives, but the close reason
      // often does not.
      this.reason = event.reason || this.#lastError;
      this.#resolve();
    });
    return socket;
  }

  /** Does not wait for the other side, which may be frozen. */
  end(): void {
    this.#socket?.close();
    this.#resolve();
  }
}

/** The text of an `-ERR`, including quotes. Over WebSocket, servers send each one as a separate message. */
function errorIn(data: unknown): string {
  if (!(data instanceof ArrayBuffer) || data.byteLength < 5 || data.byteLength > 512) return '';
  const text = new TextDecoder().decode(data);
  return text.startsWith('-ERR') ? text.slice(4).trim() : '';
}
