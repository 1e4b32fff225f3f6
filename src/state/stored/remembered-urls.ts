import * as v from 'valibot';
import { preferences, type PreferenceStorage } from '#lib/storage.ts';

const key = 'conclave.urls';
const maxUrls = 8;
const schema = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(v.string())), []);

/** Previously used URLs, most recent first. Credentials are never stored here. */
export function rememberedUrls(storage: PreferenceStorage = preferences): readonly string[] {
  return v.parse(schema, storage.get(key) ?? '[]');
}

export function rememberUrls(urls: readonly string[], storage: PreferenceStorage = preferences): void {
  const all = [...new Set([...urls, ...rememberedUrls(storage)])];
  storage.set(key, JSON.stringify(all.slice(0, maxUrls)));
}

export function forgetUrl(url: string, storage: PreferenceStorage = preferences): void {
  storage.set(key, JSON.stringify(rememberedUrls(storage).filter((known) => known !== url)));
}
