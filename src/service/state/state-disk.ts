import { existsSync } from 'node:fs';
import { utimes } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { causeOf } from './files.ts';
import { putFile, replacementsDone, type FileContent } from './put-file.ts';

export const diskRetryPeriod: DurationMs = 5000;

interface HeldChange {
  readonly content: FileContent;
  readonly at: number;
}

export interface StateDiskDeps {
  readonly folder: string;
  readonly clock: Pick<Clock, 'now' | 'after'>;
  /** Resolves once this process has the folder's lock, which a failing disk can delay. Nothing is written without it. */
  readonly lock: () => Promise<void>;
  readonly warn: (text: string) => void;
  /** Called when the disk begins to fail, and with `null` when all is written again. */
  readonly onFault?: (cause: string | null) => void;
}

/** By folder. */
const disks = new Map<string, StateDisk>();

/** Of the innermost state folder that contains the path, if this thread has it open. */
export function diskOf(path: string): StateDisk | undefined {
  const full = resolve(path);
  return disks.get(full) ?? (dirname(full) === full ? undefined : diskOf(dirname(full)));
}

/** Sees every write to a state folder. What the disk refuses is held in memory, and tried again until it is written. */
export class StateDisk {
  readonly #deps: StateDiskDeps;
  readonly #held = new Map<string, HeldChange>();
  /** By path, why its latest write failed. A nearly full disk takes some files and not others. */
  readonly #faults = new Map<string, string>();
  #cancelRetry: Cancel | null = null;

  constructor(deps: StateDiskDeps) {
    this.#deps = deps;
    disks.set(deps.folder, this);
  }

  /** By path, the latest change that is not on disk. */
  get held(): ReadonlyMap<string, HeldChange> {
    return this.#held;
  }

  /** Why something cannot be written, such as `ENOSPC`. `null`: all is well. */
  get fault(): string | null {
    return this.#faults.values().next().value ?? null;
  }

  change(path: string, content: FileContent): Promise<void> {
    const change = { content, at: this.#deps.clock.now() };
    this.#held.set(path, change);
    return this.#write(path, change);
  }

  /** For a write that its caller repeats until it succeeds. */
  async attempt(path: string, write: () => Promise<void>): Promise<void> {
    try {
      await this.#deps.lock();
      await write();
    } catch (error) {
      this.note(path, causeOf(error));
      this.#retryLater();
      throw error;
    }
    this.note(path, null);
  }

  /** Records why the latest write to a path has failed. `null`: it has not. */
  note(path: string, cause: string | null): void {
    const { folder, warn, onFault } = this.#deps;
    const wasFailing = this.fault !== null;
    if (cause === null) this.#faults.delete(path);
    else this.#faults.set(path, cause);
    if (wasFailing === (this.fault !== null)) return;
    onFault?.(cause);
    if (cause === null) warn(`The state folder ${folder} can be written again.`);
    else warn(`The state folder ${folder} cannot be written (${cause}). Changes wait in memory until it can.`);
  }

  /** Tries once more to write what is held, and says what is lost. */
  async close(): Promise<void> {
    const { folder, warn } = this.#deps;
    if (disks.get(folder) !== this) return;
    await replacementsDone(folder);
    await this.#writeHeld();
    disks.delete(folder);
    this.#cancelRetry?.();
    if (this.fault === null) return;
    warn(`The latest changes to ${folder} are lost (${this.fault}).`);
    const unremoved = [...this.#held].filter(([path, { content }]) => content === null && existsSync(path));
    for (const [path] of unremoved) warn(`Remove ${path}, or the sign-in that it stands for is valid again.`);
  }

  #write(path: string, change: HeldChange): Promise<void> {
    return this.attempt(path, async () => {
      await putFile(path, change.content);
      if (this.#held.get(path) === change) this.#held.delete(path);
    });
  }

  async #writeHeld(): Promise<void> {
    for (const [path, change] of this.#held) {
      // A secret expires by the time of its file.
      const backdate = () => utimes(path, new Date(change.at), new Date(change.at));
      await this.#write(path, change)
        .then(backdate)
        .catch(() => undefined);
    }
  }

  #retryLater(): void {
    if (disks.get(this.#deps.folder) !== this) return;
    this.#cancelRetry ??= this.#deps.clock.after(diskRetryPeriod, () => {
      void this.#writeHeld().then(() => {
        this.#cancelRetry = null;
        if (this.fault !== null) this.#retryLater();
      });
    });
  }
}
