import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { sleep } from '#lib/waiting.ts';
import type { AuditStore } from './audit-store.ts';
import { withStorageTimeout } from './storage-timeout.ts';

/** Delay before retrying after the store failed (ms). */
const retryAfter: DurationMs = 10_000;

interface BacklogEntry {
  readonly cluster: string;
  readonly entry: AuditEntry;
  /** Higher for later writes. */
  readonly order: number;
}

export interface AuditBacklogDeps {
  readonly store: AuditStore;
  readonly clock: Clock;
  /** {@link AuditBacklog.size} or {@link AuditBacklog.isUnread} changed. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

/**
 * Wraps the audit store so that slow or failed writes are completed later. Actions wait for it only briefly, unless it
 * is mandatory.
 */
export class AuditBacklog implements AuditStore {
  readonly #deps: AuditBacklogDeps;
  /** Entries whose current state is not in the store yet, by id. */
  readonly #missing = new Map<string, BacklogEntry>();
  #writes = 0;
  #isRetrying = false;
  /** Number of overdue loads. */
  #unread = 0;

  constructor(deps: AuditBacklogDeps) {
    this.#deps = deps;
  }

  get isMandatory(): boolean {
    return this.#deps.store.isMandatory ?? false;
  }

  /** Number of entries that will be lost with this engine unless the store accepts them first. */
  get size(): number {
    return this.#missing.size;
  }

  /** Whether earlier entries have not been loaded yet. */
  get isUnread(): boolean {
    return this.#unread > 0;
  }

  /** Stays pending for as long as the store fails or does not respond. */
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

  /**
   * With a mandatory store, resolves only if the entry is written. With any other, never rejects, and does not wait
   * while an earlier write is outstanding.
   */
  async put(cluster: string, entry: AuditEntry): Promise<void> {
    this.#writes += 1;
    const row = { cluster, entry, order: this.#writes };
    const written = this.#write(row);
    if (this.size > 0 || (await withStorageTimeout(this.#deps.clock, written)) !== true) {
      this.#missing.set(entry.id, row);
      this.#deps.onChange();
    }
    if (this.isMandatory && !(await written)) throw new Error('the audit entry was not written');
  }

  async #read(cluster: string): Promise<readonly AuditEntry[]> {
    const { store, clock, onError } = this.#deps;
    for (;;) {
      try {
        return await store.load(cluster);
      } catch (error) {
        onError(error);
        await sleep(clock, retryAfter);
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
    // Not if a newer state of the entry is waiting.
    const waiting = this.#missing.get(id);
    if (waiting && waiting.order <= row.order) {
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
