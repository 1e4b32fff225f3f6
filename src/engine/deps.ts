import type { Commands } from '#commands/create-commands.ts';
import type { CommandDeps } from '#commands/deps.ts';
import type { ContentBudget } from '#domain/account/content-budget.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { Sha256 } from '#domain/base/files.ts';
import type { StreamingSignIn } from '#domain/streaming/system/system.ts';
import type { Result } from '#lib/result.ts';
import type { ConnectOptions, LinkProblem, Transport } from '#transport/transport.ts';
import type { AccountMemory, AccountMemoryDeps } from './modules/actions/account-memory.ts';
import type { EngineEntry, FromEngine, ToEngine } from './protocol.ts';
import type { EngineModule, ModuleContext } from './session/module.ts';
import type { KeyStore } from './sign-in/key-store.ts';
import type { AuditStore } from './storage/audit-store.ts';
import type { DocumentStore } from './storage/document-store.ts';
import type { HistoryStore } from './storage/history-store.ts';
import type { InventoryStore } from './storage/inventory-store.ts';
import type { KnownClusterStore } from './storage/known-cluster-store.ts';

/**
 * What the engine needs from its environment. It does not depend on a worker or a page, and also runs in plain Node.
 */
export interface EngineDeps {
  readonly entry: EngineEntry;
  readonly build: string;
  readonly clock: Clock;
  /** Memory for the most recent responses, if less than the default. */
  readonly maxRecordingBytes?: number;
  readonly connectTransport: (
    options: ConnectOptions,
    clock: Clock,
    signal: AbortSignal,
  ) => Promise<Result<Transport, LinkProblem>>;
  /** The NATS Streaming systems that the service has named at its start. */
  readonly streaming?: readonly StreamingSignIn[];
  /** The stores belong to one cluster, which the service's label names. A browser's are for any that it visits. */
  readonly isLabelled?: boolean;
  /** Only the service connects accounts again that have no credentials. */
  readonly rememberAccounts?: (deps: AccountMemoryDeps) => AccountMemory;
  readonly clusters: KnownClusterStore;
  readonly inventory: InventoryStore;
  readonly audit: AuditStore;
  readonly documents: DocumentStore;
  /** `null` in the browser, where history lasts as long as the page. */
  readonly history: HistoryStore | null;
  /** Why the service cannot write its state folder, or `null`. */
  readonly stateFault?: () => string | null;
  /** Of the service, whose pages share its memory and its connections. */
  readonly contentBudget?: ContentBudget;
  readonly sha256?: Sha256;
  /** Only the service converts streams and fails over. */
  readonly openHandovers?: (context: ModuleContext) => EngineModule;
  /** `null` if the browser has no key store, in which case credentials cannot be sealed. */
  readonly keys: KeyStore | null;
  /** Web Locks, shared by all pages of the browser. `null` if unsupported. */
  readonly locks: Pick<LockManager, 'request'> | null;
  /** `null` in the read-only engine, which contains no code that changes anything. */
  readonly commands: (() => Promise<CommandFactory>) | null;
}

export type CommandFactory = (deps: CommandDeps) => Commands;

/** One end of a message channel: a worker's own scope, or a `MessagePort`. */
export interface WorkerPort {
  postMessage(message: FromEngine): void;
  addEventListener(type: 'message', listener: (event: { readonly data: ToEngine }) => void): void;
  removeEventListener(type: 'message', listener: (event: { readonly data: ToEngine }) => void): void;
  /** Only on a `MessagePort`. */
  start?(): void;
}
