import { useSyncExternalStore } from 'react';
import * as v from 'valibot';
import { deepEqual } from '../../domain/base/equality';
import type { DurationMs } from '../../domain/base/time';
import { listedClusterSchema, type ListedCluster } from '../../domain/session/installation/served-clusters';
import { askService } from './service-request';

const every: DurationMs = 2000;
/** A list that has not been confirmed for this long says nothing about the clusters' states (ms). */
const maxAge: DurationMs = 6000;

export interface ClusterList {
  readonly clusters: readonly ListedCluster[];
  /** The service has stopped saying. Only the names are left: every state is unknown. */
  readonly isStale: boolean;
}

const listeners = new Set<() => void>();
let latest: ClusterList = { clusters: [], isStale: false };
let confirmedAt = 0;
let isAsking = false;
let timer: ReturnType<typeof setInterval> | undefined;

/** The service's clusters with their states. Polled while shown, which costs the clusters nothing. */
export function useClusterList(isWanted = true): ClusterList {
  return useSyncExternalStore(isWanted ? subscribe : subscribeToNothing, () => latest);
}

const subscribeToNothing = () => () => undefined;

function subscribe(listener: () => void): () => void {
  if (listeners.size === 0) {
    timer = setInterval(poll, every);
    // Browsers slow down or stop the timers of a hidden tab.
    document.addEventListener('visibilitychange', poll);
    poll();
  }
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    clearInterval(timer);
    document.removeEventListener('visibilitychange', poll);
  };
}

function poll(): void {
  if (latest.clusters.length > 0 && Math.abs(Date.now() - confirmedAt) > maxAge) show(null);
  if (isAsking) return;
  isAsking = true;
  void askService('clusters', { signal: AbortSignal.timeout(maxAge) })
    .then(async (reply) => v.parse(v.array(listedClusterSchema), await reply.json()))
    .catch(() => null)
    .then((clusters) => {
      isAsking = false;
      show(clusters);
    });
}

function show(clusters: readonly ListedCluster[] | null): void {
  if (clusters !== null) confirmedAt = Date.now();
  const next: ClusterList = {
    clusters: clusters ?? latest.clusters.map((one) => ({ ...one, mark: 'unknown', problems: null })),
    isStale: clusters === null,
  };
  if (deepEqual(next, latest)) return;
  latest = next;
  for (const listener of listeners) listener();
}
