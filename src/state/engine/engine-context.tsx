import { createContext, use, useEffect, type ReactNode } from 'react';
import { invariant } from '#lib/invariant.ts';
import type { EngineClient } from './engine-client.ts';

const EngineContext = createContext<EngineClient | null>(null);

interface EngineProviderProps {
  readonly client: EngineClient;
  /** `false`: the page is a frame that its host has hidden. */
  readonly isShown?: boolean;
  readonly children: ReactNode;
}

/** Provides the engine to the hooks below it, and notifies the engine when the page is hidden. */
export function EngineProvider({ client, isShown = true, children }: EngineProviderProps) {
  useEffect(() => {
    const tell = () => {
      client.visible(document.visibilityState === 'visible', isShown);
    };
    tell();
    document.addEventListener('visibilitychange', tell);
    return () => {
      document.removeEventListener('visibilitychange', tell);
    };
  }, [client, isShown]);
  return <EngineContext value={client}>{children}</EngineContext>;
}

export function useEngine(): EngineClient {
  const client = use(EngineContext);
  invariant(client !== null, 'hooks of state/ need an EngineProvider');
  return client;
}
