import type { FromEngine, ToEngine } from '#engine/protocol.ts';

/** The page's handle on a running engine: a worker, a socket to the service, or one end of a channel in tests. */
export interface EngineHandle {
  post(message: ToEngine): void;
  /** Stops the worker or closes the socket. No messages arrive afterwards. */
  close(): void;
}

export interface EngineListener {
  message(message: FromEngine): void;
  /** The worker's script failed to load or threw outside the engine's own error handling, or the socket closed. */
  error(): void;
}

export type SpawnEngine = (listener: EngineListener) => EngineHandle;
