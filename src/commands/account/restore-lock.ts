import type { StreamKey } from '../../domain/base/ids';
import { withWebLock } from '../../lib/web-lock';

/** Shared by all pages of the browser, and released when a page closes. `null` in an insecure context or in Node. */
const webLocks = () => ('navigator' in globalThis && 'locks' in navigator ? navigator.locks : null);
const here = new Set<StreamKey>();

/** Omits the cluster, because its name depends on which servers responded at sign-in and may differ between pages. */
const nameOf = (stream: StreamKey) => `conclave-restore\n${stream}`;

/** Runs a restore under a lock, so that every page can see that it is in progress. */
export async function whileRestoring<T>(stream: StreamKey, run: () => Promise<T>): Promise<T | null> {
  here.add(stream);
  try {
    return await withWebLock(webLocks(), nameOf(stream), { mode: 'shared' }, run);
  } finally {
    here.delete(stream);
  }
}

/** `null`: unknown. Another page may be restoring it. */
export async function isRestoring(stream: StreamKey): Promise<boolean | null> {
  if (here.has(stream)) return true;
  const locks = webLocks();
  if (locks === null) return null;
  try {
    const { held = [] } = await locks.query();
    return held.some(({ name }) => name === nameOf(stream));
  } catch {
    return null;
  }
}
