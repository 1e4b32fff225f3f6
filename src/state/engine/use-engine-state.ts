import { useStore } from 'zustand';
import { isReadOnlyUser } from '#domain/session/access/rights.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import type { EngineState } from './engine-client.ts';
import { useEngine } from './engine-context.tsx';

/** The connection status that the engine reports. `null` before its first message. */
export function useStatus(): EngineStatus | null {
  return useStore(useEngine().state, (state) => state.status);
}

/** The state of the engine itself. */
export function useEngineState(): EngineState {
  return useStore(useEngine().state);
}

/** Whether the NATS user or the installation is known to be read-only. False until the identity is known. */
export function useIsReadOnly(): boolean {
  return useStore(useEngine().state, ({ status }) => {
    const identity = status?.identity ?? null;
    return identity !== null && (identity.readOnly === true || isReadOnlyUser(identity));
  });
}

/**
 * Why the data shown may be stale, or `null` while it is live. A connection that is down proves nothing about the
 * cluster.
 */
export type Staleness = 'engine' | 'link';

export function useStaleness(): Staleness | null {
  return useStore(useEngine().state, stalenessOf);
}

export function stalenessOf(state: EngineState): Staleness | null {
  if (state.health !== 'answering' || state.sessionLost || state.wrongBuild) return 'engine';
  return state.status?.link === 'live' ? null : 'link';
}
