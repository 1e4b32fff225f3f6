import { useCallback, useState, useSyncExternalStore } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { useMeasuredAge, type MeasuredAge } from '#state/cluster/use-measured-age.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useEngineState } from '#state/engine/use-engine-state.ts';
import { useIsClusterGone } from '#state/sign-in/service-access.ts';
import { interruptionOf, type Interruption, type ServiceProbe } from './condition.ts';
import { useRepeated } from './use-repeated.ts';

const probePause: DurationMs = 1000;
const probeTimeout: DurationMs = 4000;

export interface WallCondition {
  readonly interruption: Interruption | null;
  readonly data: MeasuredAge | null;
}

/** How old the wall's data is, and what keeps newer data from it. */
export function useCondition(problem: ConnectProblem | null): WallCondition {
  const { home } = useEngine();
  const state = useEngineState();
  const data = useMeasuredAge();
  const isOnline = useSyncExternalStore(onConnectivity, () => navigator.onLine);
  const probe = useServiceProbe(home === 'service' && state.health !== 'answering');
  const isClusterGone = useIsClusterGone();
  const age = data?.age ?? null;
  return { data, interruption: interruptionOf({ ...state, home, isOnline, isClusterGone, probe, problem, age }) };
}

function onConnectivity(listener: () => void): () => void {
  addEventListener('online', listener);
  addEventListener('offline', listener);
  return () => {
    removeEventListener('online', listener);
    removeEventListener('offline', listener);
  };
}

/** Browsers do not reveal why a socket fails, so a plain request asks. */
function useServiceProbe(isLost: boolean): ServiceProbe | null {
  const [probe, setProbe] = useState<ServiceProbe | null>(null);
  if (!isLost && probe !== null) setProbe(null);
  const ask = useCallback(async (ended: AbortSignal) => {
    const signal = AbortSignal.timeout(probeTimeout);
    await fetch('livez', { method: 'HEAD', cache: 'no-store', signal }).catch(() => null);
    if (!ended.aborted) setProbe(signal.aborted ? 'silent' : 'ended');
  }, []);
  useRepeated(isLost ? probePause : null, ask);
  return probe;
}
