import type { DurationMs } from '#domain/base/time.ts';
import { tabStorage } from '#lib/storage.ts';

const fetchTimeout: DurationMs = 20_000;
/** More reloads than this did not help, so the wall waits (ms). */
const loop = { most: 3, within: 10 * 60_000 };
/** Slows a loop where the browser has no storage to count it in (ms). */
const minUptime: DurationMs = 5000;
const storageKey = 'conclave.wall.reloads';

/**
 * Reloads the wall, but only once its document and the files that it starts with have been fetched: nobody is there to
 * leave an error page. `newer`: only if they are of another build.
 */
export async function reloadSafely(only: 'newer' | 'any', signal: AbortSignal): Promise<void> {
  if (performance.now() < minUptime || recentReloads().length >= loop.most) return;
  const page = await fetchText(location.href, signal);
  const entry = page && /<script type="module"[^>]* src="([^"]+)"/.exec(page)?.[1];
  if (page === null || !entry) return;
  const entryUrl = new URL(entry, location.href).href;
  if (only === 'newer' && entryUrl === document.querySelector<HTMLScriptElement>('script[type=module]')?.src) return;
  const code = await fetchText(entryUrl, signal);
  if (code === null) return;
  const urls = [...filesIn(page, location.href), ...filesIn(code, entryUrl)];
  const files = await Promise.all(urls.map((url) => fetchText(url, signal)));
  if (files.includes(null) || signal.aborted) return;
  tabStorage.set(storageKey, [...recentReloads(), Date.now()].join());
  location.reload();
}

function recentReloads(): readonly number[] {
  const times = (tabStorage.get(storageKey) ?? '').split(',').map(Number);
  return times.filter((at) => Math.abs(Date.now() - at) < loop.within);
}

function filesIn(text: string, base: string): readonly string[] {
  return [...text.matchAll(/["`](\.\/[\w./-]+\.(?:js|css))["`]/g)].map(([, path = '']) => new URL(path, base).href);
}

/** `null`: it is not there. Some hosts send a page in place of a missing file. */
async function fetchText(url: string, signal: AbortSignal): Promise<string | null> {
  try {
    const reply = await fetch(url, { cache: 'no-cache', signal: AbortSignal.timeout(fetchTimeout) });
    const isPage = reply.headers.get('Content-Type')?.startsWith('text/html') === true;
    const text = await reply.text();
    return reply.ok && !signal.aborted && isPage !== /\.(js|css)$/.test(new URL(url).pathname) ? text : null;
  } catch {
    return null;
  }
}
