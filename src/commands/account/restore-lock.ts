import type { StreamKey } from '../../domain/base/ids';
import { withWebLock } from '../../lib/web-lock';

/** Shared by all pages of the browser, and let go with a page that is closed. `null`: an insecure context, or Node. */
const webLocks = () => ('navigator' in globalThis && 'locks' in navigator ? navigator.locks : null);
const here = new Set<StreamKey>();

/** Without the cluster: how that is called depends on who answered at the login, and each page has its own. */
const nameOf = (stream: StreamKey) => `conclave-restore\n${stream}`;

/** Runs a restore, so that every page can tell that it goes on. */
export async function whileRestoring<T>(stream: StreamKey, run: () => Promise<T>): Promise<T | null> {
  here.add(stream);
  try {
    return await withWebLock(webLocks(), nameOf(stream), { mode: 'shared' }, run);
  } finally {
    here.delete(stream);
  }
}

/** `null`: another page may, and nobody can tell. */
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
