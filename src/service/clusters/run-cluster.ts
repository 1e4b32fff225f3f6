import { MessageChannel, Worker, type MessagePort } from 'node:worker_threads';
import { describe } from '#engine/session/fault.ts';
import type { StartFailure } from '#service/failure.ts';
import type { ServiceSetup } from '#service/read-setup.ts';
import { errorCode } from '#service/state/files.ts';
import type { ThreadSetup } from './cluster-thread.ts';
import { openCluster, type ClusterDeps } from './open-cluster.ts';
import type { ClusterSetup } from './read-clusters.ts';
import { serveCalls } from './serve-calls.ts';

export interface ClusterRun {
  readonly port: MessagePort | Worker;
  /** Resolves if it ends by itself. */
  readonly broken: Promise<StartFailure>;
  readonly end: () => unknown;
}

/** Each of several clusters gets a thread, so that none waits for another. A single one is spared the memory for that. */
export function runCluster(
  { build, script, flags, webhook, contentTotal }: ServiceSetup,
  cluster: ClusterSetup,
  deps: Pick<ClusterDeps, 'state' | 'label' | 'terminal'>,
): ClusterRun {
  if (deps.label === null || script === undefined) {
    const { port1, port2 } = new MessageChannel();
    serveCalls(port2, () => openCluster(cluster, { ...deps, build, webhook, contentTotal }));
    return { port: port1, broken: new Promise(() => undefined), end: () => port1.close() };
  }
  const { id, label, settings, labels } = cluster;
  const workerData: ThreadSetup = {
    id,
    label,
    settings,
    labels,
    flags,
    build,
    contentTotal,
    stateFolder: deps.state.path,
  };
  const thread = new Worker(script, { workerData, name: id });
  const broken = new Promise<StartFailure>((resolve) => {
    thread.on('error', (error) => resolve(explain(label, error)));
  });
  return { port: thread, broken, end: () => thread.terminate() };
}

function explain(label: string, error: unknown): StartFailure {
  return errorCode(error) === 'ERR_WORKER_OUT_OF_MEMORY'
    ? {
        problem: `The cluster "${label}" needs more memory than Node allows, so Conclave stops.`,
        next: 'Start it again with NODE_OPTIONS=--max-old-space-size=4096, or more.',
      }
    : { problem: `The cluster "${label}" cannot be served, so Conclave stops.`, next: describe(error) };
}
