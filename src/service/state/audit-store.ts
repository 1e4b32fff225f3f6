import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { auditIdsToEvict, maxAuditEntries, type AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { AuditStore } from '#engine/storage/audit-store.ts';
import { Serial } from '#lib/serial.ts';
import { appendEntries, readEntries, removeLinesBefore } from './audit-file.ts';
import { causeOf, folderClosed, unlessMissing } from './files.ts';
import { safeName } from './safe-name.ts';
import { diskOf } from './state-disk.ts';

/** For all clusters together. About 100,000 actions. */
const maxAuditBytes = 128 * 2 ** 20;

export interface FileAuditStoreDeps {
  readonly folder: string;
  readonly clock: Pick<Clock, 'now'>;
  readonly warn: (text: string) => void;
  readonly maxBytes?: number;
}

interface MonthFile {
  readonly path: string;
  /** The cluster's key, made safe. */
  readonly owner: string;
  /** As in `2026-12`. */
  readonly month: string;
}

/** Keeps the audit log in a file for each cluster and month. All states of an entry go to the month of its start. */
export class FileAuditStore implements AuditStore {
  readonly isMandatory = true;
  readonly #deps: FileAuditStoreDeps;
  readonly #serial = new Serial();
  readonly #warnings = new Set<string>();
  /** By id, the entries whose latest write failed. The engine repeats those, but not at a stop. */
  readonly #unwritten = new Map<string, { readonly cluster: string; readonly entry: AuditEntry }>();
  /** By path, the entries whose write has not begun. They share it, because waiting for the disk takes the most time. */
  readonly #batches = new Map<string, { readonly entries: AuditEntry[]; readonly written: Promise<void> }>();

  constructor(deps: FileAuditStoreDeps) {
    this.#deps = deps;
  }

  /** The newest entries, oldest first. */
  load(cluster: string): Promise<readonly AuditEntry[]> {
    return this.#serial.run(async () => {
      const entries = new Map<string, AuditEntry>();
      const evict = () => auditIdsToEvict([...entries.keys()]).forEach((id) => entries.delete(id));
      const own = safeName(cluster);
      for (const { path } of (await this.#files()).filter(({ owner }) => owner === own).reverse()) {
        if (entries.size >= maxAuditEntries) break;
        for await (const entry of readEntries(path)) {
          if (entry) entries.set(entry.id, entry);
          else this.#warnOnce(`${path} has a damaged line, which is skipped.`);
          if (entries.size >= 2 * maxAuditEntries) evict();
        }
      }
      evict();
      return [...entries.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
    });
  }

  put(cluster: string, entry: AuditEntry): Promise<void> {
    const path = join(this.#deps.folder, `${safeName(cluster)}.${monthOf(entry.at)}.jsonl`);
    const batch = this.#batches.getOrInsertComputed(path, () => {
      const entries: AuditEntry[] = [];
      return { entries, written: this.#serial.run(() => this.#write(cluster, path, entries)) };
    });
    batch.entries.push(entry);
    return batch.written;
  }

  /** Removes what is too old or too much. This also happens after each write. */
  prune(): Promise<void> {
    return this.#serial.run(() => this.#prune(null));
  }

  async close(): Promise<void> {
    await this.#serial.idle();
    for (const { cluster, entry } of this.#unwritten.values()) this.put(cluster, entry).catch(() => undefined);
    await this.#serial.close(folderClosed);
  }

  async #write(cluster: string, path: string, entries: readonly AuditEntry[]): Promise<void> {
    this.#batches.delete(path);
    try {
      const append = () => appendEntries(path, entries);
      await (diskOf(path)?.attempt(path, append) ?? append());
      for (const { id } of entries) this.#unwritten.delete(id);
    } catch (error) {
      for (const entry of entries) this.#unwritten.set(entry.id, { cluster, entry });
      this.#warnOnce(`${path} could not be written (${causeOf(error)}). No action is sent until it can be.`);
      throw error;
    }
    await this.#prune(path);
  }

  /** Never rejects, and never removes the last lines of the file that was just `written`. */
  async #prune(written: string | null): Promise<void> {
    const { folder, clock, warn, maxBytes = maxAuditBytes } = this.#deps;
    const today = new Date(clock.now());
    const firstMonth = monthOf(Date.UTC(today.getUTCFullYear() - 1, today.getUTCMonth()));
    const tooLarge = `The audit log in ${folder} has reached its size limit`;
    try {
      const files = await Promise.all(
        (await this.#files()).map(async (file) => ({ ...file, size: (await stat(file.path)).size })),
      );
      // A busy cluster's entries go before those of a quiet one from the same month.
      files.sort((a, b) => a.month.localeCompare(b.month) || b.size - a.size);
      let total = files.reduce((sum, { size }) => sum + size, 0);
      for (const { path, month, size } of files) {
        const isExpired = month < firstMonth;
        if (!isExpired && total <= maxBytes) break;
        // Shortening a file by much at once keeps this rare.
        const kept = Math.floor(maxBytes / 4);
        if (!isExpired && size > kept) {
          await removeLinesBefore(path, size - kept);
          total -= size - kept;
          warn(`${tooLarge}. The oldest entries of ${path} were removed.`);
        } else if (path !== written) {
          await rm(path);
          total -= size;
          if (!isExpired) warn(`${tooLarge}. ${path} was removed.`);
        }
      }
    } catch (error) {
      this.#warnOnce(`Old entries could not be removed from ${folder} (${causeOf(error)}).`);
    }
  }

  /** Oldest first. */
  async #files(): Promise<MonthFile[]> {
    const { folder } = this.#deps;
    const files = ((await unlessMissing(readdir(folder))) ?? []).flatMap((name) => {
      const [, owner, month] = /^([\w-]+)\.(\d{4}-\d{2})\.jsonl$/.exec(name) ?? [];
      return owner && month ? [{ path: join(folder, name), owner, month }] : [];
    });
    return files.sort((a, b) => a.month.localeCompare(b.month));
  }

  #warnOnce(text: string): void {
    if (!this.#warnings.has(text)) this.#deps.warn(text);
    this.#warnings.add(text);
  }
}

/** In UTC. */
function monthOf(time: number): string {
  return new Date(time).toISOString().slice(0, 7);
}
