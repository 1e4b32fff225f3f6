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

/** Until the database is asked again after it failed (ms). */
const retryAfter: DurationMs = 10_000;

export interface ClusterIdentifierDeps {
  readonly clock: Clock;
  readonly clusters: KnownClusterStore;
  readonly inventory: Pick<InventoryStore, 'load'>;
  /** It is certain which cluster this is: for the first time, or again on another connection. */
  readonly onKnown: (cluster: KnownCluster) => void;
  /** The database of the browser does not tell, or not soon. What the page keeps for its tab needs a key all the same: this. */
  readonly onLookupFailed: (store: string) => void;
  /** The address leads to this cluster now, and to another one before. */
  readonly onOther: (cluster: KnownCluster) => void;
  readonly onError: (error: unknown) => void;
}

/** Finds out which of the clusters that this browser was shown a login is connected with, and whether it stays that one. */
export class ClusterIdentifier {
  readonly #deps: ClusterIdentifierDeps;
  readonly #inventories = new Map<string, Inventory>();
  #connection: ConnectionEpoch;
  #known: KnownCluster | null = null;
  #isCertain = false;
  /** The one that the database is asked about. */
  #asked: ConnectionEpoch | null = null;
  #isStopped = false;

  constructor(deps: ClusterIdentifierDeps, since: LocalMs) {
    this.#deps = deps;
    this.#connection = { since, first: true };
  }

  /** Whether the picture is of the cluster that was known last. */
  get isCertain(): boolean {
    return this.#isCertain;
  }

  /** The next connection may be with another cluster. */
  disconnected(at: LocalMs): void {
    this.#connection = { since: at, first: false };
    this.#isCertain = false;
    this.#inventories.clear();
  }

  /** The servers have the time to tell of themselves from now on: during an outage nobody asked them. */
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
