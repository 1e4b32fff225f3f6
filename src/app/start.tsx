import '#ui/styles/index.css';
import { RouterProvider } from '@tanstack/react-router';
import { StrictMode, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { invariant } from '#lib/invariant.ts';
import type { WantedUser } from '#pages/connect/connect-page.tsx';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { engineHome } from '#state/engine/engine-home.ts';
import { workerSpawner } from '#state/engine/spawn-worker.ts';
import { readInstallation } from '#state/installation.ts';
import { keepFocus } from '#ui/keep-focus.ts';
import { Connect, loadDemo } from './connect.tsx';
import { fetchFirstRows, loadFirstScreen, skipRedirect } from './first-screen.ts';
import { Gate } from './gate.tsx';
import { preferredLanguage } from './i18n/language.ts';
import { showLanguage, startI18n } from './i18n/start.ts';
import { isOldBrowser, refuseOldBrowser } from './old-browser.ts';
import { makeRouter } from './router.tsx';
import { LeaveGuard } from './shell/leave-guard.tsx';

declare const __BUILD__: string;

/**
 * Boots a document. The entry point supplies the engine and the shell, so a read-only document bundles only what it
 * names.
 */
export async function start(engineUrl: string, shell: ReactNode, user: WantedUser = 'system'): Promise<void> {
  if (isOldBrowser()) return refuseOldBrowser();
  const messages = startI18n().then(() => showLanguage(preferredLanguage()));
  const [{ connect, open }] = await Promise.all([
    engineHome() === 'service' ? withService(messages) : withWorker(engineUrl, user, shell),
    messages,
  ]);
  const router = makeRouter(() => (
    <>
      <Gate connect={connect}>{shell}</Gate>
      <LeaveGuard />
    </>
  ));
  // With its route matched, the page is rendered in one pass.
  await router.load();
  render(await open(() => router.load()), <RouterProvider router={router} />);
}

export function render(client: EngineClient, content: ReactNode): void {
  const root = document.getElementById('root');
  invariant(root !== null, 'every document has a root');
  keepFocus();
  createRoot(root).render(
    <StrictMode>
      <EngineProvider client={client}>{content}</EngineProvider>
    </StrictMode>,
  );
}

interface PreparedEngine {
  /** Shown until there is a cluster to show. */
  readonly connect: ReactNode;
  /** Resolves when the page can be rendered. `reroute` follows a change of the URL. */
  readonly open: (reroute: () => Promise<void>) => Promise<EngineClient>;
}

/** There is no sign-in to wait for, so the first screen and its rows are loaded with the page. */
async function withService(messages: Promise<unknown>): Promise<PreparedEngine> {
  const [service, topics] = await Promise.all([import('./service/start.tsx'), loadFirstScreen(), messages]);
  return {
    connect: service.prepareForService(),
    async open(reroute) {
      const client = service.joinService(__BUILD__);
      await fetchFirstRows(client, topics);
      if (skipRedirect(client)) await reroute();
      return client;
    },
  };
}

/** Starts the page's own engine, which the user signs in on the connect screen. */
async function withWorker(engineUrl: string, user: WantedUser, shell: ReactNode): Promise<PreparedEngine> {
  const client = new EngineClient(workerSpawner(engineUrl), __BUILD__);
  await readInstallation(client);
  const offer = await loadDemo(client, user);
  const connect = <Connect user={user} offer={offer} shell={user === 'observer' ? undefined : shell} />;
  return { connect, open: () => Promise.resolve(client) };
}
