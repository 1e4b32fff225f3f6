import type { AuditEntry } from '../domain/actions/audit/entry';
import type { Clock } from '../domain/base/clock';
import type { DurationMs } from '../domain/base/time';
import type { AuditStore } from './audit-store';
import { withStorageTimeout } from './storage-timeout';

/** Until the store is asked again after it failed (ms). */
const retryAfter: DurationMs = 10_000;

interface BacklogEntry {
  readonly cluster: string;
  readonly entry: AuditEntry;
}

export interface AuditBacklogDeps {
  readonly store: AuditStore;
  readonly clock: Clock;
  /** {@link AuditBacklog.size} or {@link AuditBacklog.isUnread} changed. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

/** The store of the audit, as changes may wait for it: not long. What it is late to take, or refuses, it gets later. */
export class AuditBacklog implements AuditStore {
  readonly #deps: AuditBacklogDeps;
  /** Entries that the store does not have as they are now, by their ids. */
  readonly #missing = new Map<string, BacklogEntry>();
  #isRetrying = false;
  /** Readings that are late. */
  #unread = 0;

  constructor(deps: AuditBacklogDeps) {
    this.#deps = deps;
  }

  /** Changes that are gone with this engine, unless the store takes them before. */
  get size(): number {
    return this.#missing.size;
  }

  /** What was changed earlier is not known yet. */
  get isUnread(): boolean {
    return this.#unread > 0;
  }

  /** Takes as long as the store does not answer, or fails. */
  async load(cluster: string): Promise<readonly AuditEntry[]> {
    const reading = this.#read(cluster);
    const soon = await withStorageTimeout(this.#deps.clock, reading);
    if (soon !== null) return soon;
    this.#unread += 1;
    this.#deps.onChange();
    const entries = await reading;
    this.#unread -= 1;
    this.#deps.onChange();
    return entries;
  }

  /** Never fails. While the store owes an answer, nobody waits for the next one. */
  async put(cluster: string, entry: AuditEntry): Promise<void> {
    const row = { cluster, entry };
    const written = this.#write(row);
    if (this.size > 0 || (await withStorageTimeout(this.#deps.clock, written)) !== true) {
      this.#missing.set(entry.id, row);
      this.#deps.onChange();
    }
  }

  async #read(cluster: string): Promise<readonly AuditEntry[]> {
    const { store, clock, onError } = this.#deps;
    for (;;) {
      try {
        return await store.load(cluster);
      } catch (error) {
        onError(error);
        await new Promise<void>((resolve) => void clock.after(retryAfter, resolve));
      }
    }
  }

  async #write(row: BacklogEntry): Promise<boolean> {
    const { id } = row.entry;
    try {
      await this.#deps.store.put(row.cluster, row.entry);
    } catch (error) {
      this.#deps.onError(error);
      this.#retryLater();
      return false;
    }
    // Not when a newer state of it waits.
    if (this.#missing.get(id) === row) {
      this.#missing.delete(id);
      this.#deps.onChange();
    }
    return true;
  }

  #retryLater(): void {
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    this.#deps.clock.after(retryAfter, () => {
      this.#isRetrying = false;
      for (const row of this.#missing.values()) void this.#write(row);
    });
  }
}
