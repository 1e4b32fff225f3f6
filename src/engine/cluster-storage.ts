import type { LocalMs } from '../domain/base/time';
import type { Inventory } from '../domain/cluster/inventory/inventory';
import { fingerprintOf } from '../domain/cluster/known-clusters/fingerprint';
import type { KnownCluster } from '../domain/cluster/known-clusters/known-cluster';
import { inheritLegacyInventory } from '../domain/cluster/known-clusters/legacy-inventory';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import type { Observation } from '../domain/replies/observation';
import type { Audit } from './audit';
import { ClusterIdentifier } from './cluster-identifier';
import type { EngineDeps } from './deps';
import { InventorySaver } from './inventory-saver';

export interface ClusterStorageDeps {
  readonly engine: Pick<EngineDeps, 'clock' | 'clusters' | 'inventory'>;
  /** When the session started. */
  readonly since: LocalMs;
  /** Key under which earlier builds stored the data of all clusters with this name. */
  readonly shared: string;
  readonly audit: Pick<Audit, 'setCluster'>;
  /** Merges the inventory of an earlier visit into the model. */
  readonly recall: (inventory: Inventory) => void;
  /** {@link ClusterStorage.store} or {@link ClusterStorage.isUnread} changed. */
  readonly onChange: () => void;
  readonly onOther: () => void;
  readonly onError: (error: unknown) => void;
}

/** The browser's stored data for the connected cluster. Nothing is read or written until the cluster is identified. */
export class ClusterStorage {
  readonly #deps: ClusterStorageDeps;
  readonly #recognition: ClusterIdentifier;
  #store: string | null = null;
  /** Key of the audit log and the inventory. The same as `#store`, unless the browser's database responded too late. */
  #cluster: string | null = null;
  #keeper: InventorySaver | null = null;
  #latest: Inventory | null = null;
  /**
   * The legacy inventory, stored by cluster name only. `null`: there is none, or this cluster's part has been migrated.
   */
  #old: Inventory | null = null;

  constructor(deps: ClusterStorageDeps) {
    const { engine, since, audit, onError } = deps;
    this.#deps = deps;
    const onKnown = (cluster: KnownCluster) => this.#known(cluster);
    const onLookupFailed = (store: string) => this.#named(store);
    const onOther = ({ store }: KnownCluster) => {
      // Actions sent on this connection went to that cluster.
      audit.setCluster(store);
      deps.onOther();
    };
    this.#recognition = new ClusterIdentifier({ ...engine, onKnown, onLookupFailed, onOther, onError }, since);
  }

  /**
   * Key of the page's stored data for this cluster. `null` until the cluster is identified; never changes afterwards.
   */
  get store(): string | null {
    return this.#store;
  }

  /** The page has its key, but the audit log's key is unknown. */
  get isUnread(): boolean {
    return this.#store !== null && this.#cluster === null;
  }

  see(model: ClusterModel): void {
    this.#recognition.see(model);
    if (this.#old !== null && this.#recognition.isCertain) this.#inherit(this.#old, model);
  }

  keep(inventory: Inventory): void {
    this.#latest = inventory;
    if (this.#recognition.isCertain) this.#keeper?.keep(inventory);
  }

  observe(observation: Observation): void {
    if (observation.kind !== 'link' || observation.link === 'stale') return;
    if (observation.link === 'live') {
      this.#recognition.connected(observation.at);
      return;
    }
    this.#recognition.disconnected(observation.at);
    this.#deps.audit.setCluster(null);
  }

  stop(): void {
    this.#recognition.stop();
    this.#keeper?.stop();
  }

  #known({ store, inherited }: KnownCluster): void {
    this.#deps.audit.setCluster(store);
    if (this.#latest) this.#keeper?.keep(this.#latest);
    if (this.#cluster !== null) return;
    this.#cluster = store;
    this.#named(store);
    this.#recall(store, inherited).catch(this.#deps.onError);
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
