import WebSocket from 'ws';

/**
 * The transport uses the browser's WebSocket, and this stands in for it. It asks for no compression: Node inflates one frame
 * at a time on another thread, and on a busy machine falls so far behind that the servers seem to be silent.
 */
class UncompressedSocket extends WebSocket {
  constructor(url: string, protocols?: string | string[]) {
    super(url, protocols, { perMessageDeflate: false });
  }
}

Object.assign(globalThis, { WebSocket: UncompressedSocket });
