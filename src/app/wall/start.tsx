import i18next from 'i18next';
import type { ReactNode } from 'react';
import { EngineClient } from '#state/engine/engine-client.ts';
import { engineHome } from '#state/engine/engine-home.ts';
import { workerSpawner } from '#state/engine/spawn-worker.ts';
import { readInstallation } from '#state/installation.ts';
import { ownWall } from '#state/service/service-request.ts';
import { WallSignIn } from '#state/sign-in/wall-sign-in.ts';
import { setTimeZone } from '#text/locale.ts';
import { translate } from '#text/translator.ts';
import { readWallSettings } from '#widgets/wall/wall-settings.ts';
import { loadDemo } from '#app/connect.tsx';
import { preferredLanguage } from '#app/i18n/language.ts';
import { loadPageMessages, showLanguage, startI18n } from '#app/i18n/start.ts';
import { isOldBrowser, refuseOldBrowser } from '#app/old-browser.ts';
import { joinService, prepareForService } from '#app/service/start.tsx';
import { render, start } from '#app/start.tsx';
import { Monitor, type MonitorProps } from './monitor.tsx';
import { ObserverGate } from './observer-gate.tsx';
import { installOfflinePage } from './offline-page.ts';
import { RoutedWall } from './routed-wall.tsx';

declare const __BUILD__: string;

/** Boots `wall.html`. Nothing is loaded later, because an upgraded service no longer has the files of this build. */
export async function startWall(engineUrl: string): Promise<void> {
  if (isOldBrowser()) return refuseOldBrowser();
  // Decided by `wall-init.js`.
  if (!('wall' in document.documentElement.dataset)) return start(engineUrl, <RoutedWall />, 'observer');
  addEventListener('hashchange', () => {
    if (location.hash.startsWith('#/c/')) location.reload();
  });
  const address = readWallSettings(location.search);
  const { language, timeZone } = address.settings;
  await startI18n();
  setTimeZone(timeZone);
  await Promise.all([
    showLanguage(language ?? preferredLanguage()),
    loadPageMessages(),
    Promise.allSettled([...document.fonts].map((font) => font.load())),
  ]);
  const [client, wall] = engineHome() === 'service' ? withService(address) : await withWorker(engineUrl, address);
  render(client, wall);
  await installOfflinePage(translate(i18next.t));
}

function withService(address: MonitorProps): readonly [EngineClient, ReactNode] {
  // Its screen is for the console.
  void prepareForService();
  return [joinService(__BUILD__), <Monitor key="wall" {...address} />];
}

async function withWorker(engineUrl: string, address: MonitorProps): Promise<readonly [EngineClient, ReactNode]> {
  const client = new EngineClient(workerSpawner(engineUrl), __BUILD__);
  const signIn = new WallSignIn(client, ownWall() ?? '');
  const signOutIfAsked = () => {
    if (location.hash !== '#sign-out') return;
    history.replaceState(null, '', `${location.pathname}${location.search}`);
    void signIn.forget();
  };
  signOutIfAsked();
  // Each run of the demo has other credentials.
  if (import.meta.env.MODE === 'demo' && location.hash.startsWith('#demo=')) void signIn.forget();
  addEventListener('hashchange', signOutIfAsked);
  await readInstallation(client);
  const offer = await loadDemo(client, 'observer');
  signIn.start();
  return [client, <ObserverGate key="wall" {...address} signIn={signIn} offer={offer} />];
}
