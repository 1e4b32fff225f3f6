import { frameWorkerName } from '#domain/session/access/frame-key.ts';
import { connectTransport, loadClientLibrary } from '#transport/connect.ts';
import type { EngineDeps, WorkerPort } from './deps.ts';
import type { EngineEntry } from './protocol.ts';
import { indexedDbKeyStore } from './sign-in/key-store.ts';
import { startEngine } from './start-engine.ts';
import { indexedDbAuditStore, memoryAuditStore } from './storage/audit-store.ts';
import { indexedDbDocumentStore, memoryDocumentStore } from './storage/document-store.ts';
import { indexedDbInventoryStore, memoryInventoryStore } from './storage/inventory-store.ts';
import { indexedDbKnownClusterStore, memoryKnownClusterStore } from './storage/known-cluster-store.ts';
import { systemClock } from './system-clock.ts';

/** Injected at build time. A page and an engine from different builds must not communicate. */
declare const __BUILD__: string;

/** What a worker's global scope offers besides being a port. */
interface WorkerScope extends WorkerPort {
  readonly name: string;
  addEventListener: WorkerPort['addEventListener'] &
    ((type: 'error' | 'unhandledrejection', listener: (event: Event) => void) => void);
}

/** Runs an engine in this worker. The engine reports its own errors, because the page sees few of them. */
export function runInWorker(scope: WorkerScope, entry: EngineEntry, commands: EngineDeps['commands']): void {
  const isFrame = scope.name === frameWorkerName;
  const isInMemory = isFrame || typeof indexedDB === 'undefined';
  const engine = startEngine(scope, {
    entry,
    build: __BUILD__,
    clock: systemClock(),
    connectTransport,
    clusters: isInMemory ? memoryKnownClusterStore() : indexedDbKnownClusterStore(),
    inventory: isInMemory ? memoryInventoryStore() : indexedDbInventoryStore(),
    audit: isInMemory ? memoryAuditStore() : indexedDbAuditStore(),
    documents: isInMemory ? memoryDocumentStore() : indexedDbDocumentStore(),
    history: null,
    // A wall runs for months, and nobody exports its recording.
    ...(entry === 'read' ? { maxRecordingBytes: 0 } : {}),
    keys: isFrame ? null : indexedDbKeyStore(),
    // Missing in an insecure context, despite what the types say.
    locks: 'locks' in navigator ? navigator.locks : null,
    commands,
  });
  // While a person types. A failure is reported when they sign in.
  loadClientLibrary().catch(() => undefined);
  scope.addEventListener('error', (event) => engine.fault('error' in event ? event.error : event.type));
  scope.addEventListener('unhandledrejection', (event) => engine.fault('reason' in event ? event.reason : event.type));
}
