import { once } from 'node:events';
import { createCommands } from '#commands/create-commands.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ApiEcho } from '#domain/cluster/model/api-echo.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { systemClock } from '#engine/system-clock.ts';
import { err, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { formatBytes } from '#text/format.ts';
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

const lookEvery: DurationMs = 100;

/** Says why, if that takes minutes. */
export async function untilJudged(holder: SessionHolder, { signal, terminal }: TaskContext): Promise<void> {
  let hasWarned = false;
  while (holder.view?.hasJudged !== true && !signal.aborted) {
    const [echo] = holder.view?.rows('apiEchoes')?.values() ?? [];
    if (echo?.slowsPolls && holder.view?.model.summary.readingConsumers && !hasWarned) {
      terminal.warn(slowLook(echo));
      hasWarned = true;
    }
    await sleep(holder.engine.clock, lookEvery);
  }
}

function slowLook({ key, bytesPerMinute, isPaused }: ApiEcho): string {
  if (isPaused)
    return (
      `The stream ${streamPlace(key).name} stores every API response, and it or its account is nearly full, so Conclave ` +
      'does not read the consumers. Narrow its subjects, or use a system user or --monitor.'
    );
  return (
    `The stream ${streamPlace(key).name} stores every API response. To add at most ${formatBytes(bytesPerMinute)} a minute ` +
    'to it, Conclave may take minutes to read the consumers. Narrow its subjects, use a system user or --monitor, or ' +
    'raise --timeout, or pollBudget.storedKibPerMinute in the file of --config.'
  );
}
