/**
 * Runs a task that holds a Web Lock; `null` where the lock is not available. Where the browser has none (an insecure context) or
 * refuses them (storage that is switched off) the task runs all the same.
 */
export async function withWebLock<T>(
  locks: Pick<LockManager, 'request'> | null,
  name: string,
  options: LockOptions,
  run: () => Promise<T>,
): Promise<T | null> {
  if (locks === null) return run();
  const lock = { isAnswered: false };
  try {
    return await locks.request(name, options, (held) => {
      lock.isAnswered = true;
      return held === null ? null : run();
    });
  } catch (error) {
    if (lock.isAnswered) throw error;
    return run();
  }
}
