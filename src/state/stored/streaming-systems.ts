import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Ops } from '#contract/contract.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useDocumentFlows } from '#state/flows.tsx';
import { useFrame } from '#state/frame.ts';
import { useInstallation } from '#state/installation.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';

export type StreamingSystems = Ops['findStreaming']['value'];

/** The first screen's requests go first. */
const firstLookAfter: DurationMs = 2000;
const lookEvery: DurationMs = 300_000;

const store = createStore<StreamingSystems | null>(() => null);

/** The latest response of the engine. `null`: there has been none. */
export function useStreamingSystems(): StreamingSystems | null {
  return useStore(store);
}

/** Asks the engine again. Resolves with whether it responded. */
export async function findStreaming(engine: EngineClient, signal?: AbortSignal): Promise<boolean> {
  const answer = await engine.request('findStreaming', null, signal);
  if (answer.ok) store.setState(answer.value, true);
  return answer.ok;
}

/** Only the console has the page: no frame, no wall, and not for a tenant. */
export function useOffersStreaming(): boolean {
  const hasHost = useFrame() !== null;
  const isTenant = useTenant() !== null;
  return useDocumentFlows().StreamingMove !== undefined && !hasHost && !isTenant;
}

/** Whether a system is found, connected, or listed in `config.json`. */
export function useHasStreaming(): boolean {
  const isKnown = useStore(store, (known) => known !== null && known.found.length + known.connected.length > 0);
  return useInstallation().config.streaming.length > 0 || isKnown;
}

/** Looks for systems now and then, for the navigation. */
export function useStreamingLookout(): void {
  const engine = useEngine();
  const isLive = useStaleness() === null;
  const isWanted = useOffersStreaming() && isLive;
  useEffect(() => {
    if (!isWanted) return undefined;
    const stop = new AbortController();
    const look = () => void findStreaming(engine, stop.signal);
    const first = setTimeout(look, firstLookAfter);
    const later = setInterval(look, lookEvery);
    return () => {
      stop.abort();
      clearTimeout(first);
      clearInterval(later);
    };
  }, [engine, isWanted]);
  // The next session may be with another cluster.
  useEffect(() => () => store.setState(null, true), []);
}
