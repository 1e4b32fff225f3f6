import type { CommandDeps } from '../commands/deps';
import type { AccountQueryFailure, AccountQueryRequest } from '../domain/account/queries/queries';
import type { ClientList } from '../domain/actions/commands/clients';
import type { CommandPort, Plan } from '../domain/actions/commands/command';
import type { EvacuationRefusal, EvacuationRequest, EvacuationRun } from '../domain/actions/evacuation/evacuation';
import type { Clock } from '../domain/base/clock';
import type { AccountId, ServerId } from '../domain/base/ids';
import type { AccountConnectionInfo } from '../domain/session/access/account-route';
import type { OpError } from '../domain/session/access/errors';
import type { AccountSignIn } from '../domain/session/access/identity';
import type { Result } from '../lib/result';
import type { ConnectOptions, LinkProblem, Transport } from '../transport/transport';
import type { AuditStore } from './audit-store';
import type { InventoryStore } from './inventory-store';
import type { KeyStore } from './key-store';
import type { KnownClusterStore } from './known-cluster-store';
import type { EngineEntry, FromEngine, ToEngine } from './protocol';

/** What the engine needs of its surroundings. It knows no worker and no page: it runs in plain Node as well. */
export interface EngineDeps {
  readonly entry: EngineEntry;
  readonly build: string;
  readonly clock: Clock;
  readonly connectTransport: (
    options: ConnectOptions,
    clock: Clock,
    signal: AbortSignal,
  ) => Promise<Result<Transport, LinkProblem>>;
  readonly clusters: KnownClusterStore;
  readonly inventory: InventoryStore;
  readonly audit: AuditStore;
  /** `null` where the browser has none: then no login can be sealed. */
  readonly keys: KeyStore | null;
  /** Web Locks, which all pages of the browser share; `null` where it has none. */
  readonly locks: Pick<LockManager, 'request'> | null;
  /** `null` in the read-only engine, which holds no code that changes anything. */
  readonly commands: (() => Promise<CommandFactory>) | null;
}

export type CommandFactory = (deps: CommandDeps) => Commands;

/** What `commands/` offers: the port of changes, and the connections of accounts that they may need. */
export interface Commands extends CommandPort {
  /** Calls back when the request of a plan goes out, which is run after this. */
  onSent(plan: Plan, listener: () => void): void;
  connectAccount(login: AccountSignIn, signal: AbortSignal): Promise<Result<AccountConnectionInfo, OpError>>;
  disconnectAccount(account: AccountId): Promise<void>;
  connections(): readonly AccountConnectionInfo[];
  clients(server: ServerId): Promise<ClientList | null>;
  inside(request: AccountQueryRequest, signal: AbortSignal): Promise<Result<unknown, AccountQueryFailure>>;
  /** Ends those connections. */
  stop(): void;
  /** Steers the evacuation of a server; resolves with why it does not begin, `null`: as asked. */
  evacuate(request: EvacuationRequest): Promise<EvacuationRefusal | null>;
  /** One row at most. */
  evacuation(): ReadonlyMap<string, EvacuationRun>;
}

/** One end of a message channel: a worker's own scope, or a `MessagePort`. */
export interface WorkerPort {
  postMessage(message: FromEngine): void;
  addEventListener(type: 'message', listener: (event: { readonly data: ToEngine }) => void): void;
  removeEventListener(type: 'message', listener: (event: { readonly data: ToEngine }) => void): void;
  /** Of a `MessagePort` only. */
  start?(): void;
}
