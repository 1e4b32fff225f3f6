import type { AuditEntry } from '../domain/actions/audit/entry';
import type { AuditStore } from './audit-store';

export interface AuditDeps {
  readonly store: AuditStore;
  /** Key under which earlier builds kept entries of every cluster of this name. */
  readonly shared: string;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

/** Keeps what was written down of changes: each before it is sent, and what came of it. */
export class Audit {
  readonly #deps: AuditDeps;
  #entries: ReadonlyMap<string, AuditEntry> = new Map();
  /** Ids of entries that wait until it is certain which cluster they are of. */
  readonly #waiting = new Set<string>();
  /** Where each entry of this login is written: its end belongs to its beginning, though the connection is lost by then. */
  readonly #places = new Map<string, string>();
  #cluster: string | null = null;
  #isLoaded = false;

  constructor(deps: AuditDeps) {
    this.#deps = deps;
  }

  /** Changes that are in no store yet. */
  get waiting(): number {
    return this.#waiting.size;
  }

  get entries(): ReadonlyMap<string, AuditEntry> {
    return this.#entries;
  }

  /** Entries are of this cluster from now on, those that waited included. `null`: nobody knows of which. */
  setCluster(cluster: string | null): void {
    this.#cluster = cluster;
    if (cluster === null) return;
    const waiting = [...this.#waiting].flatMap((id) => this.#entries.get(id) ?? []);
    this.#waiting.clear();
    for (const entry of waiting) void this.#write(cluster, entry);
    if (!this.#isLoaded) this.#load(cluster).catch(this.#deps.onError);
    this.#isLoaded = true;
  }

  /** A store that fails is told of and keeps nobody from acting: it may be full. Resolves when it is written, or was not. */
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
