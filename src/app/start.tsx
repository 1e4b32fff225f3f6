import '../ui/styles/index.css';
import { RouterProvider } from '@tanstack/react-router';
import { StrictMode, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { invariant } from '../lib/invariant';
import { ConnectPage } from '../pages/connect/connect-page';
import { EngineClient } from '../state/engine-client';
import { EngineProvider } from '../state/engine-context';
import { engineHome } from '../state/engine-home';
import { installationSettings, readInstallation, useInstallation } from '../state/installation';
import { workerSpawner } from '../state/spawn-worker';
import { fetchFirstRows, loadFirstScreen, skipRedirect } from './first-screen';
import { Gate } from './gate';
import { preferredLanguage } from './i18n/language';
import { showLanguage, startI18n } from './i18n/start';
import { makeRouter } from './router';
import { ConfigBanner } from './shell/config-banner';
import { LanguageSwitch } from './shell/language-switch';
import { LeaveGuard } from './shell/leave-guard';
import { Brand } from './shell/logo';

declare const __BUILD__: string;

/**
 * Boots a document. The entry point supplies the engine and the shell, so a read-only document bundles only what it
 * names.
 */
export async function start(engineUrl: string, shell: ReactNode): Promise<void> {
  const root = document.getElementById('root');
  invariant(root !== null, 'every document has a root');
  const messages = startI18n().then(() => showLanguage(preferredLanguage()));
  const [{ client, connect }] = await Promise.all([
    engineHome() === 'service' ? startWithService(messages) : startWithWorker(engineUrl),
    messages,
  ]);
  const router = makeRouter(() => (
    <>
      <Gate connect={connect}>{shell}</Gate>
      <LeaveGuard />
    </>
  ));
  createRoot(root).render(
    <StrictMode>
      <EngineProvider client={client}>
        <RouterProvider router={router} />
      </EngineProvider>
    </StrictMode>,
  );
}

interface StartedEngine {
  readonly client: EngineClient;
  /** Shown until there is a cluster to show. */
  readonly connect: ReactNode;
}

/** There is no sign-in to wait for, so the first screen is loaded with the page. */
async function startWithService(messages: Promise<unknown>): Promise<StartedEngine> {
  const [{ joinService }, topics] = await Promise.all([import('./service/start'), loadFirstScreen(), messages]);
  const started = joinService(__BUILD__);
  await fetchFirstRows(started.client, topics);
  skipRedirect(started.client);
  return started;
}

/** Starts the page's own engine, which the user signs in on the connect screen. */
async function startWithWorker(engineUrl: string): Promise<StartedEngine> {
  const client = new EngineClient(workerSpawner(engineUrl), __BUILD__);
  await readInstallation(client);
  return { client, connect: <Connect offer={await loadDemo(client)} /> };
}

/** The connect screen, configured for this installation. */
function Connect({ offer }: { readonly offer: ReactNode }) {
  const { servers } = useInstallation().config;
  const { accountPrefix, audit = null, readOnly = false } = installationSettings();
  return (
    <>
      <ConfigBanner />
      <ConnectPage
        mark={<Brand />}
        settings={<LanguageSwitch />}
        servers={servers}
        accountPrefix={accountPrefix}
        audit={audit}
        readOnly={readOnly}
        offer={offer}
      />
    </>
  );
}

/** Demo sign-in exists only in the demo build. In other builds the condition is false at compile time. */
async function loadDemo(client: EngineClient): Promise<ReactNode> {
  if (import.meta.env.MODE === 'demo') {
    const { prepareDemo } = await import('./demo/demo');
    return prepareDemo(client);
  }
  return null;
}
