import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { withWebLock } from '#lib/web-lock.ts';

/** Shared by all pages of the browser, and released when a page closes. `null` in an insecure context or in Node. */
const webLocks = () => ('navigator' in globalThis && 'locks' in navigator ? navigator.locks : null);
/** In the service, two pages may restore the same stream, and two sessions' clusters may have streams of one name. */
const here = new Set<{ readonly senders: object; readonly stream: StreamKey }>();

/** A session is known by its connections: each query has its own copy of the other dependencies. */
interface RestoringSession {
  readonly senders: object;
}

/** Omits the cluster, because its name depends on which servers responded at sign-in and may differ between pages. */
const nameOf = (stream: StreamKey) => `conclave-restore\n${stream}`;

/** Runs a restore under a lock, so that every page can see that it is in progress. */
export async function whileRestoring<T>(
  { senders }: RestoringSession,
  stream: StreamKey,
  run: () => Promise<T>,
): Promise<T | null> {
  const restore = { senders, stream };
  here.add(restore);
  try {
    return await withWebLock(webLocks(), nameOf(stream), { mode: 'shared' }, run);
  } finally {
    here.delete(restore);
  }
}

/** `null`: unknown. Another page may be restoring it. */
export async function isRestoring(
  { senders }: RestoringSession,
  stream: StreamKey,
  { service }: QueryingPage,
): Promise<boolean | null> {
  if ([...here].some((restore) => restore.senders === senders && restore.stream === stream)) return true;
  if (service !== null) return false;
  const locks = webLocks();
  if (locks === null) return null;
  try {
    const { held = [] } = await locks.query();
    return held.some(({ name }) => name === nameOf(stream));
  } catch {
    return null;
  }
}
