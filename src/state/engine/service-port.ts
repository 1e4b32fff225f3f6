import { Codec } from '#engine/codec.ts';
import type { FileMessage, FromEngine, ToEngine, UnreadableMessage } from '#engine/protocol.ts';
import { acceptCluster } from '#state/service/served-cluster.ts';
import { presentation } from '#state/service/service-request.ts';
import type { SpawnEngine } from './engine-port.ts';
import { OfferedFiles } from './offered-files.ts';
import { trust } from './trust.ts';

/** Keeps a page admitted by the service, and finds out why it is not. */
export interface ServiceAccess {
  /** Names the page, so that a later request can renew the admission of its socket. */
  readonly page: string;
  /** Resolves when the page has what it presents. */
  readonly ready: () => Promise<void>;
  /** Whether a socket would open. Browsers do not reveal why one did not, or was closed. */
  readonly check: () => Promise<boolean>;
  /** Called when a socket has opened. */
  readonly whileOpen: (closed: AbortSignal, close: () => void) => void;
}

/** Reaches the engine in the service that served this page. Each call opens one WebSocket. */
export function serviceSpawner(build: string, access: ServiceAccess): SpawnEngine {
  let hasFailed = false;
  return (listener) => {
    const closed = new AbortController();
    const { signal } = closed;
    let socket: WebSocket | null = null;
    /** `null` once the socket is known to lead to this page's cluster. */
    let unsent: Uint8Array<ArrayBuffer>[] | null = [];

    const post = (message: ToEngine | UnreadableMessage) => {
      const bytes = codec.encode(message);
      if (unsent === null) socket?.send(bytes);
      else unsent.push(bytes);
    };
    const files = new OfferedFiles(post, signal);
    const codec: Codec = new Codec(files);

    const close = () => {
      closed.abort();
      socket?.close();
    };
    const onOpen = () => access.whileOpen(signal, () => socket?.close());
    const onMessage = ({ data }: MessageEvent<string | ArrayBuffer>) => {
      const message = trust<FromEngine | FileMessage>(
        typeof data === 'string' ? JSON.parse(data) : codec.decode(new Uint8Array(data)),
      );
      if (message.type === 'hello') {
        if (message.cluster !== undefined && !acceptCluster(message.cluster)) {
          close();
          return;
        }
        for (const bytes of unsent ?? []) socket?.send(bytes);
        unsent = null;
      }
      if (message.type === 'read' || message.type === 'release') files.receive(message);
      else listener.message(message);
    };
    const onClose = () => {
      hasFailed = true;
      // First find out why, so that a refusal never shows as a service that is not responding.
      void access.check().then(() => listener.error());
    };
    void access.ready().then(async () => {
      // Browsers delay a WebSocket by seconds after many have failed, so plain requests wait for the service instead.
      const mayOpen = !hasFailed || signal.aborted || (await access.check());
      if (!mayOpen) listener.error();
      if (!mayOpen || signal.aborted) return;
      socket = openSocket(build, access.page);
      socket.binaryType = 'arraybuffer';
      socket.addEventListener('open', onOpen, { signal });
      socket.addEventListener('message', onMessage, { signal });
      socket.addEventListener('close', onClose, { signal });
    });

    return { post, close };
  };
}

function openSocket(build: string, page: string): WebSocket {
  const { query, protocols } = presentation();
  const url = new URL(`engine?${new URLSearchParams({ build, ...query, page }).toString()}`, document.baseURI);
  url.protocol = url.protocol.replace('http', 'ws');
  return new WebSocket(url, [...protocols]);
}
