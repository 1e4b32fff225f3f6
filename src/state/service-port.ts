import { Codec } from '../engine/codec';
import type { FromEngine } from '../engine/protocol';
import type { SpawnEngine } from './engine-port';
import { checkAccess, noteAdmitted, redeemCode } from './service-access';
import { trust } from './trust';

/** Reaches the engine in the service that served this page. Each call opens one WebSocket. */
export function serviceSpawner(build: string): SpawnEngine {
  const codec = new Codec();
  const url = new URL(`engine?build=${encodeURIComponent(build)}`, document.baseURI);
  url.protocol = url.protocol.replace('http', 'ws');
  return (listener) => {
    const closed = new AbortController();
    const { signal } = closed;
    let socket: WebSocket | null = null;
    /** `null` once the socket is open. */
    let unsent: Uint8Array<ArrayBuffer>[] | null = [];

    const onOpen = () => {
      noteAdmitted();
      for (const bytes of unsent ?? []) socket?.send(bytes);
      unsent = null;
    };
    const onMessage = ({ data }: MessageEvent<string | ArrayBuffer>) =>
      listener.message(
        trust<FromEngine>(typeof data === 'string' ? JSON.parse(data) : codec.decode(new Uint8Array(data))),
      );
    const onClose = () => {
      if (unsent !== null) void checkAccess();
      listener.error();
    };
    void redeemCode().then(() => {
      if (signal.aborted) return;
      socket = new WebSocket(url);
      socket.binaryType = 'arraybuffer';
      socket.addEventListener('open', onOpen, { signal });
      socket.addEventListener('message', onMessage, { signal });
      socket.addEventListener('close', onClose, { signal });
    });

    return {
      post(message) {
        const bytes = codec.encode(message);
        if (unsent === null) socket?.send(bytes);
        else unsent.push(bytes);
      },
      close() {
        closed.abort();
        socket?.close();
      },
    };
  };
}
