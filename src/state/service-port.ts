import type { DurationMs } from '../domain/base/time';
import { Codec } from '../engine/codec';
import type { FileMessage, FromEngine, ToEngine, UnreadableMessage } from '../engine/protocol';
import { randomId } from '../lib/random-id';
import type { SpawnEngine } from './engine-port';
import { OfferedFiles } from './offered-files';
import { acceptCluster } from './served-cluster';
import { accessDenial, checkAccess, noteAdmitted, ownWall, redeemCode } from './service-access';
import { trust } from './trust';

/** How often a wall renews its cookie, which each check of its access does (ms). */
const renewEvery: DurationMs = 24 * 3_600_000;
/** How often a person's page passes through a proxy, which checks a socket only when it opens (ms). */
const readmitEvery: DurationMs = 45_000;

/** Reaches the engine in the service that served this page. Each call opens one WebSocket. */
export function serviceSpawner(build: string): SpawnEngine {
  const url = new URL(`engine?build=${encodeURIComponent(build)}`, document.baseURI);
  url.protocol = url.protocol.replace('http', 'ws');
  const wall = ownWall();
  if (wall !== null) {
    url.searchParams.set('wall', wall);
    setInterval(() => void checkAccess(), renewEvery);
  }
  const page = randomId();
  url.searchParams.set('page', page);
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
    const files = new OfferedFiles(document.baseURI, post, signal);
    const codec: Codec = new Codec(files);

    let readmission: ReturnType<typeof setInterval> | undefined;
    const readmit = async () => {
      if (!(await checkAccess(page)) && accessDenial.getState() !== null) socket?.close();
    };
    const onOpen = () => {
      noteAdmitted();
      if (wall === null) readmission = setInterval(() => void readmit(), readmitEvery);
      else void checkAccess();
    };
    const close = () => {
      closed.abort();
      clearInterval(readmission);
      socket?.close();
    };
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
      void checkAccess().then(() => listener.error());
    };
    void redeemCode().then(async () => {
      // Browsers delay a WebSocket by seconds after many have failed, so plain requests wait for the service instead.
      const mayOpen = !hasFailed || (await checkAccess());
      if (!mayOpen) listener.error();
      if (!mayOpen || signal.aborted) return;
      socket = new WebSocket(url);
      socket.binaryType = 'arraybuffer';
      socket.addEventListener('open', onOpen, { signal });
      socket.addEventListener('message', onMessage, { signal });
      socket.addEventListener('close', onClose, { signal });
    });

    return { post, close };
  };
}
