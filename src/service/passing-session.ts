import { once } from 'node:events';
import { createCommands } from '#commands/create-commands.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { systemClock } from '#engine/system-clock.ts';
import { err, type Result } from '#lib/result.ts';
import { ClusterSession } from './cluster-session.ts';
import { readClusters, type ClusterSetup } from './clusters/read-clusters.ts';
import type { ServiceFlags } from './command-line.ts';
import type { StartFailure } from './failure.ts';
import { Monitoring } from './monitoring/monitoring.ts';
import { serviceTransport } from './nats/service-transport.ts';
import type { TaskContext } from './task.ts';
import type { Terminal } from './terminal.ts';

/** The session of one command. It stores nothing, so it can run beside a service. */
export function passingSession(setup: ClusterSetup, output: Terminal): ClusterSession {
  const terminal = { ...output, say: () => undefined };
  const connectNats = serviceTransport(setup.target, setup.accounts, { remembered: [], remember: () => undefined });
  const monitoring =
    setup.monitors.length === 0 ? null : new Monitoring({ ...setup, wereReached: false, connectNats, terminal });
  const engine: EngineDeps = {
    entry: 'full',
    build: '',
    clock: systemClock(),
    connectTransport: monitoring?.connect ?? connectNats,
    clusters: memoryKnownClusterStore(),
    inventory: memoryInventoryStore(),
    audit: memoryAuditStore(),
    documents: memoryDocumentStore(),
    history: null,
    keys: null,
    locks: null,
    commands: () => Promise.resolve(createCommands),
  };
  return new ClusterSession(engine, { ...setup, monitoring, terminal, onConnected: () => Promise.resolve() });
}

/** Connects to the one cluster that the flags name, for as long as `look` takes. */
export async function lookAtCluster<Value>(
  command: string,
  flags: ServiceFlags,
  { env, terminal, signal }: TaskContext,
  look: (holder: SessionHolder) => Promise<Result<Value, StartFailure>>,
): Promise<Result<Value, StartFailure>> {
  const clusters = readClusters(flags, env, terminal);
  if (!clusters.ok) return clusters;
  const [setup, another] = clusters.value;
  if (another !== undefined)
    return err({ problem: `"conclave ${command}" takes one cluster.`, next: 'Run it for each context.' });
  const session = passingSession(setup, terminal);
  try {
    const started = await Promise.race([session.start(), once(signal, 'abort').then(() => null)]);
    return started?.ok === false ? err(session.explain(started.error)) : await look(session.holder);
  } finally {
    session.stop();
  }
}
