import * as v from 'valibot';
import { preferences, type PreferenceStorage } from '#lib/storage.ts';

const key = 'conclave.urls';
const lastKey = 'conclave.lastUrls';
const maxUrls = 8;
const schema = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(v.string())), []);

/** Previously used URLs, most recent first. Credentials are never stored here. */
export function rememberedUrls(storage: PreferenceStorage = preferences): readonly string[] {
  return v.parse(schema, storage.get(key) ?? '[]');
}

export function rememberUrls(urls: readonly string[], storage: PreferenceStorage = preferences): void {
  const all = [...new Set([...urls, ...rememberedUrls(storage)])];
  storage.set(key, JSON.stringify(all.slice(0, Math.max(maxUrls, urls.length))));
  storage.set(lastKey, JSON.stringify(urls));
}

/** All URLs of the latest sign-in. Releases that did not store them have only its first. */
export function lastUrls(storage: PreferenceStorage = preferences): readonly string[] {
  const last = v.parse(schema, storage.get(lastKey) ?? '[]');
  return last.length > 0 ? last : rememberedUrls(storage).slice(0, 1);
}

export function forgetUrl(url: string, storage: PreferenceStorage = preferences): void {
  const without = (urls: readonly string[]) => JSON.stringify(urls.filter((known) => known !== url));
  storage.set(lastKey, without(lastUrls(storage)));
  storage.set(key, without(rememberedUrls(storage)));
}
