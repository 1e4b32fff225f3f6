import type { MessagePort } from 'node:worker_threads';
import type { DurationMs } from '#domain/base/time.ts';
import { systemClock } from '#engine/system-clock.ts';
import { invariant } from '#lib/invariant.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { ContentTotal } from '#service/guard/content-ledger.ts';
import { StateDisk } from '#service/state/state-disk.ts';
import type { Terminal } from '#service/terminal.ts';
import { readWebhookSetup } from '#service/webhook/setup.ts';
import { openCluster } from './open-cluster.ts';
import { readClusters, type ClusterSetup } from './read-clusters.ts';
import { serveCalls } from './serve-calls.ts';

/** How soon a cluster's pages say that the service cannot write its own files (ms). */
const diskCheck: DurationMs = 1000;

/** What a cluster's thread is started with. */
export interface ThreadSetup extends Pick<ClusterSetup, 'id' | 'label' | 'settings' | 'labels'> {
  readonly flags: ServiceFlags;
  readonly build: string;
  readonly contentTotal: ContentTotal;
  /** Locked by the service. */
  readonly stateFolder: string;
}

/** All that such a thread does. If it cannot open its cluster, it ends with the error. */
export function runClusterThread(port: MessagePort, setup: ThreadSetup): void {
  const { label, build, contentTotal, stateFolder: path } = setup;
  serveCalls(port, async (service) => {
    const terminal: Terminal = {
      say: (text, facts) => void service.say(text, facts),
      warn: (text, facts) => void service.warn(text, facts),
      explain: (failure, facts) => void service.explain(failure, facts),
    };
    const disk = new StateDisk({
      folder: path,
      clock: systemClock(),
      lock: service.requireLock,
      // The service says it, once for the folder.
      warn: () => undefined,
      onFault: (cause) => void service.noteDiskFault(cause),
    });
    let shared: string | null = null;
    setInterval(() => void service.diskFault().then((cause) => (shared = cause)), diskCheck);
    const state = { path, fault: () => disk.fault ?? shared };
    const { cluster: own, webhook } = readAgain(setup);
    const others = { allowedTo: service.otherClustersOf, call: service.callOtherCluster };
    const cluster = await openCluster(own, { state, label, build, webhook, contentTotal, terminal, others });
    process.on('uncaughtException', cluster.holder.fault);
    process.on('unhandledRejection', cluster.holder.fault);
    return { ...cluster, stop: () => cluster.stop().then(() => disk.close()) };
  });
}

/** These read their files at each use, so they cannot be handed over. The service has already checked them. */
function readAgain({ flags, id, label, settings, labels }: ThreadSetup) {
  // The settings may have come from a pipe.
  const others = { ...flags, config: [] };
  const quiet = () => undefined;
  const clusters = readClusters(others, process.env, { say: quiet, warn: quiet, explain: quiet });
  if (!clusters.ok) throw new Error(clusters.error.problem);
  const webhook = readWebhookSetup(flags, process.env);
  if (!webhook.ok) throw new Error(webhook.error.problem);
  const cluster = clusters.value.find((one) => one.label === label);
  invariant(cluster !== undefined, 'the same options name the same clusters');
  return { cluster: { ...cluster, id, settings, labels }, webhook: webhook.value };
}
