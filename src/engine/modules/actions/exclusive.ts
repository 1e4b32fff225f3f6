import { withWebLock } from '#lib/web-lock.ts';

/**
 * Runs one task at a time across all pages of the browser that use the same name. Returns `null` if another task is
 * running. Without Web Locks, only covers this engine. `ifAvailable` responds immediately.
 */
export function exclusiveRunner(
  locks: Pick<LockManager, 'request'> | null,
  name: () => string,
): <T>(run: () => Promise<T>) => Promise<T | null> {
  let busy = false;
  return async <T>(run: () => Promise<T>): Promise<T | null> => {
    if (busy) return null;
    busy = true;
    try {
      return await withWebLock(locks, name(), { ifAvailable: true }, run);
    } finally {
      busy = false;
    }
  };
}
