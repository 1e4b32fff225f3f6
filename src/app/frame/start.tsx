import { err, ok, type Result } from '#lib/result.ts';
import { confineStorage } from '#lib/storage.ts';
import type { EmbedConfig } from '#sdk/protocol.ts';
import { engineHome } from '#state/engine/engine-home.ts';
import type { Flows } from '#state/flows.tsx';
import { readFrameOrigins } from '#state/frame-origins.ts';
import type { TokenSignIn } from '#state/sign-in/token-sign-in.ts';
import { embedMessages } from '#text/catalogues/embed-messages.ts';
import { setMessageContext } from '#ui/translate.ts';
import { preferredLanguage } from '#app/i18n/language.ts';
import { addMessages, showLanguage, startI18n } from '#app/i18n/start.ts';
import { isOldBrowser, refuseOldBrowser } from '#app/old-browser.ts';
import { focusEdge, reportFocusExit, reportHeight, watchWidth } from './frame-layout.ts';
import { pageInHost } from './frame-routes.ts';
import { FrameSession, type SessionMessage } from './frame-session.tsx';
import { statusReporter } from './frame-status.ts';
import { FrameView } from './frame-view.tsx';
import { HostLink, protocolVersions, type Send } from './host-link.ts';
import { applyHostLocale } from './host-locale.ts';
import { applyHostTheme } from './host-theme.ts';
import type { ProblemCode } from './problems.ts';

declare const __BUILD__: string;

/** What this frame does beyond signing in, by the names of the messages. */
const capabilities = ['navigate', 'theme', 'locale', 'height', 'visibility', 'focus', 'confirm', 'audit', 'revoke'];

/** The controls, and the engine that can do what they ask. */
export interface FrameCode {
  readonly engineUrl: string;
  readonly flows: Flows;
}

/** Boots a frame. `loadCode` is the entry's, which alone may name code that writes. */
export async function startFrame(loadCode: (isReadOnly: boolean) => Promise<FrameCode>): Promise<void> {
  confineStorage(null);
  if (isOldBrowser()) return refuseOldBrowser();
  const [origins] = await Promise.all([readFrameOrigins(), startMessages()]);
  const hasHost = parent !== window;
  const link = new HostLink(window);
  const view = new FrameView((error) => link.sendError(error));
  if (!hasHost) {
    const page = origins.ok ? pageInHost(origins.value) : null;
    if (page === null) view.setProblem('start', 'no-host');
    else location.replace(page);
    return;
  }
  if (!origins.ok) {
    view.setProblem('start', 'load-failed');
    return;
  }

  const send: Send = link.send.bind(link);
  const reportStatus = statusReporter(send);
  /** What arrives while the engine's code loads. */
  const early: SessionMessage[] = [];
  let deliver = (message: SessionMessage): void => void early.push(message);
  const fail = (code: ProblemCode, detail?: string) => view.setProblem('start', code, detail);

  async function open(config: EmbedConfig) {
    const [engine] = await Promise.all([
      loadEngine(config, loadCode),
      config.locale === undefined ? null : applyHostLocale(config.locale),
    ]);
    watchWidth((isTooNarrow) => view.setProblem('width', isTooNarrow ? 'too-narrow' : null));
    if (engine.ok) {
      const session = new FrameSession({ config, ...engine.value, view, send, reportStatus });
      deliver = (message) => session.receive(message);
      early.splice(0).forEach(deliver);
    } else {
      deliver = () => undefined;
      early.length = 0;
      fail(engine.error);
      reportStatus({ state: 'offline' });
    }
  }

  link.greet({
    build: __BUILD__,
    origins: origins.value,
    outerOrigins: outerOrigins(),
    onFailure: fail,
    onIgnored: (count) => (document.documentElement.dataset['ignoredMessages'] = String(count)),
    onInit(config, id) {
      view.setProblem('start', null);
      applyHostTheme(config.theme ?? { mode: 'system' });
      send('ready', { version: protocolVersions[0], capabilities }, id);
      reportStatus({ state: 'connecting' });
      document.documentElement.toggleAttribute('data-auto-height', config.autoHeight === true);
      if (config.autoHeight === true) reportHeight(send);
      reportFocusExit(send);
      void open(config);
    },
    onMessage(message) {
      if (message.type === 'theme') applyHostTheme(message.p);
      else if (message.type === 'locale') void applyHostLocale(message.p);
      else if (message.type === 'focus') focusEdge(message.p.edge);
      else deliver(message);
    },
  });
}

async function startMessages(): Promise<void> {
  await startI18n();
  addMessages('en', embedMessages);
  await showLanguage(preferredLanguage());
}

function outerOrigins(): readonly string[] | null {
  if (parent === top) return [];
  return 'ancestorOrigins' in location ? [...location.ancestorOrigins].slice(1) : null;
}

async function loadEngine(
  { scopes, servers }: EmbedConfig,
  loadCode: (isReadOnly: boolean) => Promise<FrameCode>,
): Promise<Result<{ readonly signIn: TokenSignIn; readonly flows: Flows }, ProblemCode>> {
  const code = loadCode(scopes.every((scope) => scope === 'read'));
  try {
    if (engineHome() === 'service') {
      const [{ flows }, { serviceTokenSignIn }] = await Promise.all([code, import('#app/service/token-sign-in.ts')]);
      setMessageContext('service');
      return ok({ signIn: serviceTokenSignIn(__BUILD__), flows });
    }
    const [{ engineUrl, flows }, { workerTokenSignIn }] = await Promise.all([
      code,
      import('#state/sign-in/worker-token-sign-in.ts'),
    ]);
    const signIn = await workerTokenSignIn(engineUrl, __BUILD__, servers);
    if (signIn.ok) return ok({ signIn: signIn.value, flows });
    return err(signIn.error === 'noServers' ? 'no-servers' : 'server-not-listed');
  } catch {
    return err('load-failed');
  }
}
