import type { LocalMs } from '#domain/base/time.ts';
import type { RecognitionRequest } from '#domain/cluster/diagnosis/incident.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import { fingerprintOf } from '#domain/cluster/known-clusters/fingerprint.ts';
import type { KnownCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import { inheritLegacyInventory } from '#domain/cluster/known-clusters/legacy-inventory.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { ClusterIdentifier, type Stranger } from './cluster-identifier.ts';
import type { ClusterDocuments } from './document-store.ts';
import type { HistoryKeeper } from './history-store.ts';
import { InventorySaver } from './inventory-saver.ts';
import { withStorageTimeout } from './storage-timeout.ts';

export interface ClusterStorageDeps {
  readonly engine: Pick<EngineDeps, 'clock' | 'isLabelled' | 'clusters' | 'inventory' | 'documents'>;
  /** When the session started. */
  readonly since: LocalMs;
  /** Key under which earlier builds stored the data of all clusters with this name. */
  readonly shared: string;
  /** Merges the inventory of an earlier visit into the model. */
  readonly recall: (inventory: Inventory) => void;
  /** {@link ClusterStorage.store} or {@link ClusterStorage.isUnread} changed. */
  readonly onChange: () => void;
  readonly onOther: () => void;
  readonly onError: (error: unknown) => void;
}

/** Something that keeps data of its own for the cluster. */
export interface StorageUser {
  /** What happens from now on belongs to this cluster. `null`: unknown. `isInDoubt`: the servers may be another's. */
  setCluster?(cluster: string | null, isInDoubt?: boolean): void;
  /** The number of entries that it holds back until the cluster is identified. */
  readonly waiting?: number;
  /** Its entries from before this time are left out. */
  readonly cutAt?: LocalMs | null;
  /** Called once, when the cluster is identified. */
  keepHistory?(cluster: string): HistoryKeeper;
  /** The address now leads to a cluster that was never seen before, so it may be this one without its data. */
  handOver?(to: ClusterDocuments): Promise<void>;
}

/** The stored data for the connected cluster. Nothing is read or written until the cluster is identified. */
export class ClusterStorage {
  readonly users: StorageUser[] = [];
  readonly #deps: ClusterStorageDeps;
  readonly #recognition: ClusterIdentifier;
  #store: string | null = null;
  /** Key of the audit log and the inventory. The same as `#store`, unless the browser's database responded too late. */
  #cluster: string | null = null;
  #documents: ClusterDocuments | null = null;
  #keeper: InventorySaver | null = null;
  #historyKeepers: readonly HistoryKeeper[] | null = null;
  /** Something has arrived on a connection whose cluster is not identified, so the history may be of two clusters. */
  #isMixed = false;
  #isStopped = false;
  #latest: Inventory | null = null;
  #earlier: Inventory | null = null;
  /**
   * The legacy inventory, stored by cluster name only. `null`: there is none, or this cluster's part has been migrated.
   */
  #old: Inventory | null = null;

  constructor(deps: ClusterStorageDeps) {
    const { engine, since, onError } = deps;
    this.#deps = deps;
    const onKnown = (cluster: KnownCluster) => this.#known(cluster);
    const onLookupFailed = (store: string) => this.#named(store);
    const onOther = ({ store }: KnownCluster, isNew: boolean) => {
      // Actions sent on this connection went to that cluster.
      for (const user of this.users) user.setCluster?.(store);
      const handed = isNew
        ? this.users.flatMap((user) => user.handOver?.(this.#documentsOf(store)).catch(onError) ?? [])
        : [];
      if (handed.length === 0) deps.onOther();
      else void withStorageTimeout(engine.clock, Promise.all(handed)).then(() => this.#isStopped || deps.onOther());
    };
    this.#recognition = new ClusterIdentifier({ ...engine, onKnown, onLookupFailed, onOther, onError }, since);
  }

  /**
   * Key of the page's stored data for this cluster. `null` until the cluster is identified. Servers that may be another
   * cluster have a key of their own, so that no draft is sent to the wrong one.
   */
  get store(): string | null {
    return this.stranger?.record.store ?? this.#store;
  }

  get unwritten(): number {
    return this.users.reduce((sum, { waiting = 0 }) => sum + waiting, 0);
  }

  get cutAt(): LocalMs | null {
    return this.users.flatMap(({ cutAt }) => cutAt ?? [])[0] ?? null;
  }

  get stranger(): Stranger | null {
    return this.#recognition.stranger;
  }

  /** The page has its key, but the audit log's key is unknown. */
  get isUnread(): boolean {
    return this.#store !== null && this.#cluster === null;
  }

  /** `null` while it is uncertain which cluster the model is of. Otherwise always the same object. */
  get documents(): ClusterDocuments | null {
    return this.#recognition.isCertain ? this.#documents : null;
  }

  /** The inventory as the service's previous run left it, once that is read. It is handed out only once. */
  takeEarlier(): Inventory | null {
    const earlier = this.#earlier;
    this.#earlier = null;
    return earlier;
  }

  answer(answer: RecognitionRequest['cluster']): Promise<boolean> {
    return this.#recognition.answer(answer);
  }

  see(model: ClusterModel): void {
    this.#recognition.see(model);
    if (!this.#isMixed) for (const keeper of this.#historyKeepers ?? []) keeper.tick(model.now);
    if (this.#old !== null && this.#recognition.isCertain) this.#inherit(this.#old, model);
  }

  keep(inventory: Inventory): void {
    this.#latest = inventory;
    // A stranger's streams would replace all by which the cluster can be recognised.
    if (this.#recognition.isCertain && this.stranger === null) this.#keeper?.keep(inventory);
  }

  /** Call before the observation reaches the history. */
  observe(observation: Observation): void {
    const isFromCluster = observation.kind === 'link' ? observation.link === 'live' : observation.kind !== 'round';
    if (isFromCluster && !this.#recognition.isCertain) this.#leaveHistory();
    if (observation.kind !== 'link' || observation.link === 'stale') return;
    if (observation.link === 'live') {
      this.#recognition.connected(observation.at);
      return;
    }
    this.#keeper?.flush();
    this.#recognition.disconnected(observation.at);
    for (const user of this.users) user.setCluster?.(null);
  }

  stop(): void {
    this.#isStopped = true;
    this.#recognition.stop();
    this.#keeper?.flush();
    this.#leaveHistory();
  }

  /** Saves the history one last time, unless the cluster is identified again. */
  #leaveHistory(): void {
    if (!this.#isMixed) for (const keeper of this.#historyKeepers ?? []) keeper.flush(this.#deps.engine.clock.now());
    this.#isMixed = true;
  }

  #known({ store, inherited }: KnownCluster): void {
    for (const user of this.users) user.setCluster?.(store, this.stranger !== null);
    this.#isMixed = false;
    this.#historyKeepers ??= this.users.flatMap((user) => user.keepHistory?.(store) ?? []);
    if (this.#latest) this.keep(this.#latest);
    if (this.#cluster !== null) return;
    this.#cluster = store;
    this.#documents = this.#documentsOf(store);
    this.#named(store);
    this.#recall(store, inherited).catch(this.#deps.onError);
  }

  #documentsOf(store: string): ClusterDocuments {
    const { documents } = this.#deps.engine;
    return { read: (kind) => documents.read(store, kind), write: (kind, value) => documents.write(store, kind, value) };
  }

  #named(store: string): void {
    this.#store ??= store;
    this.#deps.onChange();
  }

  async #recall(store: string, inherited: boolean): Promise<void> {
    const { engine, shared, recall, onError } = this.#deps;
    const saved = await engine.inventory.load(store);
    this.#keeper = new InventorySaver(engine.clock, engine.inventory, store, saved, onError);
    recall(saved);
    if (engine.isLabelled === true) this.#earlier = saved;
    if (!inherited) this.#old = await engine.inventory.load(shared);
  }

  #inherit(old: Inventory, model: ClusterModel): void {
    const { engine, since, recall, onError } = this.#deps;
    const fingerprint = fingerprintOf(model, { since, first: true });
    if (!fingerprint.streamsReported) return;
    this.#old = null;
    recall(inheritLegacyInventory(old, fingerprint, model.servers));
    const isOwn = ({ store }: KnownCluster) => store === this.#cluster;
    engine.clusters
      .settle((known) => known.filter(isOwn).map((own) => ({ ...own, inherited: true }))[0] ?? null)
      .catch(onError);
  }
}
