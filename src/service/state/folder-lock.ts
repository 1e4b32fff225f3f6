import type { StartFailure } from '#service/failure.ts';
import { inUse } from './failures.ts';
import { checkFormat } from './format.ts';
import { holderOf, takeLock, type ReleaseLock } from './lock.ts';
import type { LockDuties } from './lock-socket.ts';

/** The lock of a service that may have had to start without it, because a lock needs room on the disk too. */
export class FolderLock {
  #taking: Promise<StartFailure | null> | null = null;
  #release: ReleaseLock | null = null;

  constructor(
    private readonly folder: string,
    private readonly duties: LockDuties,
  ) {}

  /**
   * Resolves with why the folder is not this service's, or `null`. That is final, so that it never writes over what
   * another has saved. After an error of the disk, the next call tries again.
   */
  take(): Promise<StartFailure | null> {
    this.#taking ??= this.#take().catch((error: unknown) => {
      this.#taking = null;
      throw error;
    });
    return this.#taking;
  }

  /** Rejects unless this service has the lock, or gets it now. */
  async require(): Promise<void> {
    if ((await this.take()) !== null) throw new Error('another service has taken it');
  }

  async release(): Promise<void> {
    await this.#release?.();
  }

  async #take(): Promise<StartFailure | null> {
    const { folder, duties } = this;
    if (this.#release === null) {
      // Asking works on any disk.
      const holder = await holderOf(folder);
      if (holder) return inUse(folder, holder);
      const lock = await takeLock(folder, duties);
      if (!lock.ok) return inUse(folder, lock.error);
      this.#release = lock.value;
    }
    // A newer version may have held the lock until just now.
    return checkFormat(folder);
  }
}
