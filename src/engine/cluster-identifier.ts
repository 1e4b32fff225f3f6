import type { Clock } from '../domain/base/clock';
import type { DurationMs, LocalMs } from '../domain/base/time';
import type { Inventory } from '../domain/cluster/inventory/inventory';
import {
  fingerprintOf,
  type ClusterFingerprint,
  type ConnectionEpoch,
} from '../domain/cluster/known-clusters/fingerprint';
import { identifyCluster } from '../domain/cluster/known-clusters/identify-cluster';
import { newKnownCluster, updateKnownCluster, type KnownCluster } from '../domain/cluster/known-clusters/known-cluster';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import type { InventoryStore } from './inventory-store';
import type { KnownClusterStore } from './known-cluster-store';
import { withStorageTimeout } from './storage-timeout';

/** Delay before retrying after the database failed (ms). */
const retryAfter: DurationMs = 10_000;

export interface ClusterIdentifierDeps {
  readonly clock: Clock;
  readonly clusters: KnownClusterStore;
  readonly inventory: Pick<InventoryStore, 'load'>;
  /** The cluster has been identified, for the first time or again on a new connection. */
  readonly onKnown: (cluster: KnownCluster) => void;
  /** The browser's database failed or is slow. The page still needs a key for its per-tab data, and gets this one. */
  readonly onLookupFailed: (store: string) => void;
  /** The address now leads to this cluster, which is not the one it led to before. */
  readonly onOther: (cluster: KnownCluster) => void;
  readonly onError: (error: unknown) => void;
}

/** Determines which of the browser's known clusters a session is connected to, and notices if that changes. */
export class ClusterIdentifier {
  readonly #deps: ClusterIdentifierDeps;
  readonly #inventories = new Map<string, Inventory>();
  #connection: ConnectionEpoch;
  #known: KnownCluster | null = null;
  #isCertain = false;
  /** The connection for which a database lookup is in progress. */
  #asked: ConnectionEpoch | null = null;
  #isStopped = false;

  constructor(deps: ClusterIdentifierDeps, since: LocalMs) {
    this.#deps = deps;
    this.#connection = { since, first: true };
  }

  /** Whether the model is of the most recently identified cluster. */
  get isCertain(): boolean {
    return this.#isCertain;
  }

  /** The next connection may be to a different cluster. */
  disconnected(at: LocalMs): void {
    this.#connection = { since: at, first: false };
    this.#isCertain = false;
    this.#inventories.clear();
  }

  /** Restarts the time that servers get to respond, since they were not polled during the outage. */
  connected(at: LocalMs): void {
    if (!this.#isCertain && !this.#connection.first) this.#connection = { since: at, first: false };
  }

  stop(): void {
    this.#isStopped = true;
  }

  see(model: ClusterModel): void {
    if (this.#asked === this.#connection || model.link !== 'live') return;
    const fingerprint = fingerprintOf(model, this.#connection);
    if (fingerprint.runs.size === 0 || (this.#isCertain && this.#isWritten(fingerprint))) return;
    this.#ask(fingerprint).catch(this.#deps.onError);
  }

  async #ask(fingerprint: ClusterFingerprint): Promise<void> {
    const { clock, onError, onLookupFailed } = this.#deps;
    const connection = this.#connection;
    this.#asked = connection;
    const isCurrent = () => !this.#isStopped && connection === this.#connection;
    const mayAskAgain = () => {
      if (this.#asked === connection) this.#asked = null;
    };
    const answer = this.#recognise(fingerprint).then(
      (found) => {
        mayAskAgain();
        if (found && isCurrent()) this.#found(found);
        return true;
      },
      (error: unknown) => {
        onError(error);
        clock.after(retryAfter, mayAskAgain);
        return false;
      },
    );
    const didRespond = await withStorageTimeout(clock, answer);
    if (didRespond !== true && this.#known === null && isCurrent()) onLookupFailed(newKnownCluster(fingerprint).store);
  }

  #isWritten({ runs, clusters }: ClusterFingerprint): boolean {
    const known = this.#known;
    return (
      known !== null &&
      [...runs.keys()].every((id) => known.runs.includes(id)) &&
      clusters.every((name) => known.clusters.includes(name))
    );
  }

  async #recognise(fingerprint: ClusterFingerprint): Promise<KnownCluster | null> {
    let unread: readonly string[] = [];
    const memories = { inventories: this.#inventories, followed: this.#known?.store ?? null };
    const found = await this.#deps.clusters.settle((known) => {
      const recognised = identifyCluster(known, fingerprint, memories);
      if (recognised.kind === 'open') unread = recognised.unread;
      if (recognised.kind === 'known') return updateKnownCluster(recognised.cluster, fingerprint);
      return recognised.kind === 'new' ? newKnownCluster(fingerprint) : null;
    });
    if (unread.length === 0) return found;
    for (const store of unread) this.#inventories.set(store, await this.#deps.inventory.load(store));
    return this.#recognise(fingerprint);
  }

  #found(found: KnownCluster): void {
    const before = this.#known;
    if (before !== null && before.store !== found.store) {
      this.#deps.onOther(found);
      return;
    }
    const isNewlyIdentified = !this.#isCertain;
    this.#known = found;
    this.#isCertain = true;
    this.#inventories.clear();
    if (isNewlyIdentified) this.#deps.onKnown(found);
  }
}
