import { useLocation } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useEngineState } from '#state/engine/use-engine-state.ts';

/**
 * Shows the connect screen until the user has signed in, without changing the URL. If the connection is lost, the last
 * model stays on screen.
 */
export function Gate({ connect, children }: { readonly connect: ReactNode; readonly children: ReactNode }) {
  const { status } = useEngineState();
  const cluster = useCluster();
  const asked = useLocation({ select: (location) => location.pathname === '/connect' });
  const isSignedIn = (status?.identity ?? null) !== null;
  const hasModel = cluster !== null && status !== null && status.link !== 'closed';
  return asked || !(isSignedIn || hasModel) ? connect : children;
}
