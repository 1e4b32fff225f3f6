import i18next from 'i18next';
import type { ReactNode } from 'react';
import { EngineClient } from '../../state/engine/engine-client';
import { engineHome } from '../../state/engine/engine-home';
import { workerSpawner } from '../../state/engine/spawn-worker';
import { readInstallation } from '../../state/installation';
import { ownWall } from '../../state/service/service-request';
import { WallSignIn } from '../../state/sign-in/wall-sign-in';
import { setTimeZone } from '../../text/locale';
import { translate } from '../../text/translator';
import { readWallSettings } from '../../widgets/wall/wall-settings';
import { loadDemo } from '../connect';
import { preferredLanguage } from '../i18n/language';
import { loadPageMessages, showLanguage, startI18n } from '../i18n/start';
import { joinService, prepareForService } from '../service/start';
import { render, start } from '../start';
import { Monitor, type MonitorProps } from './monitor';
import { ObserverGate } from './observer-gate';
import { installOfflinePage } from './offline-page';
import { RoutedWall } from './routed-wall';

declare const __BUILD__: string;

/** Boots `wall.html`. Nothing is loaded later, because an upgraded service no longer has the files of this build. */
export async function startWall(engineUrl: string): Promise<void> {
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
