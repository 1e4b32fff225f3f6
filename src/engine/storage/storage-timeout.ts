import type { Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';

/** How long to wait for browser storage (ms). The disk may be full, or another page may be blocking the database. */
const storageTimeout: DurationMs = 2000;

/** Resolves with the result of `work`, or with `null` on timeout. The work then continues in the background. */
export function withStorageTimeout<T>(clock: Clock, work: Promise<T>, timeout = storageTimeout): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(timeout, () => resolve(null));
    work.finally(cancel).then(resolve, reject);
  });
}
