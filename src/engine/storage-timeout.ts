import type { Clock } from '../domain/base/clock';
import type { DurationMs } from '../domain/base/time';

/** So long anybody waits for what the browser stores: the disk may be full, or another page hold the database (ms). */
const storageTimeout: DurationMs = 2000;

/** What `work` brings, or `null` when it is late: then it goes on, and nobody waits for it. */
export function withStorageTimeout<T>(clock: Clock, work: Promise<T>): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(storageTimeout, () => resolve(null));
    work.finally(cancel).then(resolve, reject);
  });
}
