import * as v from 'valibot';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import { streamingClusterId } from '#domain/session/installation/streaming-setting.ts';
import { preferences } from '#lib/storage.ts';

export interface MonitorCheck {
  readonly origins: readonly string[];
  readonly fault: { readonly kind: 'notHttp' | 'credentials'; readonly url: string } | null;
}

/** Reads monitoring addresses separated by line breaks or commas. The path of a pasted address is dropped. */
export function checkMonitors(text: string): MonitorCheck {
  const urls = text.split(/[\s,]+/u).filter(Boolean);
  // Never echo a URL that contains credentials.
  if (urls.some((url) => url.includes('@'))) return { origins: [], fault: { kind: 'credentials', url: '' } };
  const wrong = urls.find((url) => !/^https?:\/\//iu.test(url) || !URL.canParse(url));
  if (wrong !== undefined) return { origins: [], fault: { kind: 'notHttp', url: wrong } };
  return { origins: [...new Set(urls.map((url) => new URL(url).origin))], fault: null };
}

/** Empty stands for the only one that is found. */
export function isClusterIdInput(text: string): boolean {
  return text === '' || v.is(streamingClusterId, text);
}

const key = 'conclave.streaming';
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    name: v.string(),
    clusterId: v.nullable(v.string()),
    urls: v.array(v.string()),
    monitors: v.array(v.string()),
  }),
);

export function lastAddress(): StreamingAddress | null {
  const result = v.safeParse(stored, preferences.get(key));
  return result.success ? result.output : null;
}

export function rememberAddress({ name, clusterId, urls, monitors }: StreamingAddress): void {
  preferences.set(key, JSON.stringify({ name, clusterId, urls, monitors }));
}
