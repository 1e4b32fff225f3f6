/**
 * Runs a task under a Web Lock, or returns `null` if the lock is taken. The task runs anyway if the browser has no
 * locks (insecure context) or denies them (storage disabled).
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
