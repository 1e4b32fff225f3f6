import type { AuditEntry } from '../domain/actions/audit/entry';
import type { AuditStore } from './audit-store';

export interface AuditDeps {
  readonly store: AuditStore;
  /** Key under which earlier builds stored the entries of all clusters with this name. */
  readonly shared: string;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

/** The audit log: records each action before it is sent, and then its outcome. */
export class Audit {
  readonly #deps: AuditDeps;
  #entries: ReadonlyMap<string, AuditEntry> = new Map();
  /** Ids of the entries that are held back until the cluster is identified. */
  readonly #waiting = new Set<string>();
  /**
   * The cluster that each of this session's entries is stored under. An outcome goes with its start, even after a
   * disconnect.
   */
  readonly #places = new Map<string, string>();
  #cluster: string | null = null;
  #isLoaded = false;

  constructor(deps: AuditDeps) {
    this.#deps = deps;
  }

  /** Number of entries that are not in any store yet. */
  get waiting(): number {
    return this.#waiting.size;
  }

  get entries(): ReadonlyMap<string, AuditEntry> {
    return this.#entries;
  }

  /** Assigns new and held-back entries to this cluster. `null`: the cluster is unknown. */
  setCluster(cluster: string | null): void {
    this.#cluster = cluster;
    if (cluster === null) return;
    const waiting = [...this.#waiting].flatMap((id) => this.#entries.get(id) ?? []);
    this.#waiting.clear();
    for (const entry of waiting) void this.#write(cluster, entry);
    if (!this.#isLoaded) this.#load(cluster).catch(this.#deps.onError);
    this.#isLoaded = true;
  }

  /**
   * Resolves when the write has succeeded or failed. A failure is reported but does not block actions, as the store may
   * be full.
   */
  async keep(entry: AuditEntry): Promise<void> {
    this.#entries = new Map(this.#entries).set(entry.id, entry);
    this.#deps.onChange();
    const cluster = this.#places.get(entry.id) ?? this.#cluster;
    if (cluster === null) this.#waiting.add(entry.id);
    else await this.#write(cluster, entry);
  }

  async #write(cluster: string, entry: AuditEntry): Promise<void> {
    this.#places.set(entry.id, cluster);
    try {
      await this.#deps.store.put(cluster, entry);
    } catch (error) {
      this.#deps.onError(error);
    }
  }

  async #load(cluster: string): Promise<void> {
    const { store, shared, onChange } = this.#deps;
    const [own, uncertain] = await Promise.all([store.load(cluster), store.load(shared)]);
    const older = uncertain.map((entry): AuditEntry => ({ ...entry, clusterUncertain: true }));
    this.#entries = new Map([...[...older, ...own].map((entry) => [entry.id, entry] as const), ...this.#entries]);
    onChange();
  }
}
