import { auditCutAt, auditIdsToEvict, type AuditEntry } from '#domain/actions/audit/entry.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import type { AuditStore } from '#engine/storage/audit-store.ts';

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
  /** By id: hands the write of a held-back entry to the action that waits for it. */
  readonly #onWrite = new Map<string, (written: Promise<void>) => void>();
  /**
   * The cluster that each of this session's entries is stored under. An outcome goes with its start, even after a
   * disconnect.
   */
  readonly #places = new Map<string, string>();
  #cluster: string | null = null;
  #isInDoubt = false;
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

  get cutAt(): LocalMs | null {
    return auditCutAt(this.#entries.values());
  }

  /** The entries that are known to be of the connected cluster. */
  get certain(): readonly AuditEntry[] {
    return this.#cluster === null || this.#isInDoubt
      ? []
      : [...this.#entries.values()].filter((entry) => !entry.clusterUncertain);
  }

  /** Assigns new and held-back entries to this cluster. `null`: the cluster is unknown. `isInDoubt`: the servers may be another's. */
  setCluster(cluster: string | null, isInDoubt = false): void {
    this.#isInDoubt = isInDoubt;
    this.#cluster = cluster;
    if (cluster === null) return;
    const waiting = [...this.#waiting].flatMap((id) => this.#entries.get(id) ?? []);
    this.#waiting.clear();
    for (const entry of waiting) {
      const written = this.#write(cluster, entry);
      this.#onWrite.get(entry.id)?.(written);
    }
    this.#onWrite.clear();
    if (!this.#isLoaded) this.#load(cluster).catch(this.#deps.onError);
    this.#isLoaded = true;
  }

  /**
   * Resolves when the write has succeeded or failed. A failure is reported but does not block actions, as the store may
   * be full. With a mandatory store, resolves only once the entry is written, and rejects if that fails.
   */
  async keep(entry: AuditEntry, isOfStep = false): Promise<void> {
    const { isMandatory = false } = this.#deps.store;
    const entries = new Map(this.#entries);
    // The service runs for months, and its store has the older entries.
    if (isMandatory && !entries.has(entry.id)) this.#makeRoom(entries, entry.id);
    this.#entries = entries.set(entry.id, entry);
    if (!isOfStep) this.#deps.onChange();
    const cluster = this.#places.get(entry.id) ?? this.#cluster;
    if (cluster !== null) return this.#write(cluster, entry);
    this.#waiting.add(entry.id);
    if (isMandatory) await new Promise<void>((resolve) => void this.#onWrite.set(entry.id, resolve));
  }

  #makeRoom(entries: Map<string, AuditEntry>, added: string): void {
    for (const id of auditIdsToEvict([...entries.keys(), added])) {
      if (this.#waiting.has(id)) continue;
      if (entries.get(id)?.end) this.#places.delete(id);
      entries.delete(id);
    }
  }

  async #write(cluster: string, entry: AuditEntry): Promise<void> {
    this.#places.set(entry.id, cluster);
    try {
      await this.#deps.store.put(cluster, entry);
    } catch (error) {
      if (this.#deps.store.isMandatory === true) throw error;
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

/** Who an audit entry names. */
export function actorOf(identity: Identity | null) {
  const { user = null, account = null, userName } = identity ?? {};
  return { user, account, ...(userName === undefined ? {} : { userName }) };
}
