import { workerUrl } from '#state/engine/worker-url.ts';
import { currentLanguage } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

/** Installs `wall-offline.js` for this document alone. An insecure context has no service workers. */
export async function installOfflinePage(t: Translate): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const { host, pathname } = location;
  // A folder's address would take in every document below it.
  if (pathname.endsWith('/')) return;
  const words = new URLSearchParams({
    lang: currentLanguage(),
    title: t('wall-status:notLive'),
    unreachable: t('wall-status:offline.unreachable', { host }),
    missing: t('wall-status:offline.missing', { host }),
    next: t('wall-status:next.retry'),
  });
  const script = workerUrl(`./wall-offline.js?${words.toString()}`);
  // The wall runs without it, for example where a policy forbids service workers.
  await navigator.serviceWorker.register(script, { scope: pathname }).catch(() => undefined);
}
