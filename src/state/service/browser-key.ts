import { randomId } from '#lib/random-id.ts';
import { preferences } from '#lib/storage.ts';

const storedAs = 'conclave.browser-key';

/**
 * What opens this browser's cookies, at an address that all local web servers share. By itself it lets nobody in.
 * `null`: the service has a host name of its own, or HTTPS.
 */
export function browserKey(): string | null {
  if (!/^http:\/\/(localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/.test(location.origin)) return null;
  const stored = preferences.get(storedAs);
  if (stored !== null) return stored;
  const key = randomId();
  preferences.set(storedAs, key);
  return key;
}
