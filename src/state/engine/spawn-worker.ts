import type { FromEngine } from '#engine/protocol.ts';
import type { SpawnEngine } from './engine-port.ts';
import { workerUrl } from './worker-url.ts';

/** Starts the engine in a worker. */
export function workerSpawner(entry: string, name = 'conclave-engine'): SpawnEngine {
  return (listener) => {
    const worker = new Worker(workerUrl(entry), { type: 'module', name });
    worker.onmessage = (event: MessageEvent<FromEngine>) => {
      listener.message(event.data);
    };
    worker.onerror = () => {
      listener.error();
    };
    return {
      post: (message) => {
        worker.postMessage(message);
      },
      close: () => {
        worker.onmessage = null;
        worker.onerror = null;
        worker.terminate();
      },
    };
  };
}
