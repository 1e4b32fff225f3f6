import { createCommands } from '../commands/create-commands';
import type { EngineDeps } from '../engine/deps';
import { memoryAuditStore } from '../engine/storage/audit-store';
import { memoryDocumentStore } from '../engine/storage/document-store';
import { memoryInventoryStore } from '../engine/storage/inventory-store';
import { memoryKnownClusterStore } from '../engine/storage/known-cluster-store';
import { systemClock } from '../engine/system-clock';
import { ClusterSession } from './cluster-session';
import type { ClusterSetup } from './clusters/read-clusters';
import { Monitoring } from './monitoring/monitoring';
import { serviceTransport } from './nats/service-transport';
import type { Terminal } from './terminal';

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
