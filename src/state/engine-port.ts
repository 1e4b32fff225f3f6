import type { FromEngine, ToEngine } from '../engine/protocol';

/** The page's handle on a running engine: a worker, or one end of a channel in tests. */
export interface EngineHandle {
  post(message: ToEngine): void;
  /** Stops the engine for good. No messages arrive afterwards. */
  close(): void;
}

export interface EngineListener {
  message(message: FromEngine): void;
  /** The script failed to load, or threw outside the engine's own error handling. */
  error(): void;
}

export type SpawnEngine = (listener: EngineListener) => EngineHandle;
