import { createHashHistory, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, configure, getConfig, render } from '@testing-library/react';
import { onTestFinished, vi } from 'vitest';
import { makeRouter } from '#app/router.tsx';
import { ConsoleShell } from '#app/shell/console-shell.tsx';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { startEngine } from '#engine/start-engine.ts';
import { systemClock } from '#engine/system-clock.ts';
import { ok } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import type { SpawnEngine } from '#state/engine/engine-port.ts';
import { queries } from '#state/engine/queries.ts';
import { FlowsProvider, type Flows } from '#state/flows.tsx';
import { memoryEngineDeps } from './engine/test-page.ts';
import { fakeTransport, type ReplyFilter } from './fakes/fake-transport.ts';
import { loadEnglishMessages } from './messages.ts';
import type { ScriptedCluster } from './scripted-server/cluster.ts';
import { stubWindowSize } from './window-size.ts';

/** In ms of simulated time. */
const step = 250;
const patience = 60_000;

/** Lets simulated time pass. Code that is loaded on demand arrives first, however long that really takes. */
export async function pass(ms: number): Promise<void> {
  await act(async () => {
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(ms);
  });
}

/** Lets simulated time pass until `look` no longer throws. */
export async function until<Found>(look: () => Found): Promise<Found> {
  for (let waited = 0; waited < patience; waited += step) {
    try {
      return look();
    } catch {
      await pass(step);
    }
  }
  return look();
}

function inProcess(deps: EngineDeps, link: { readonly delay: number }): SpawnEngine {
  const deliver = (send: () => void) => {
    if (link.delay === 0) queueMicrotask(send);
    else setTimeout(send, link.delay);
  };
  return (page) => {
    const listeners = new Set<(event: never) => void>();
    const engine = startEngine(
      {
        postMessage: (message) => deliver(() => page.message(message)),
        addEventListener: (_type, listener) => void listeners.add(listener),
        removeEventListener: (_type, listener) => void listeners.delete(listener),
        start: () => undefined,
      },
      deps,
    );
    onTestFinished(() => engine.stop());
    return {
      post: (data) => deliver(() => listeners.forEach((listener) => listener({ data } as never))),
      close: () => engine.stop(),
    };
  };
}

function stubBrowser(): void {
  stubWindowSize();
  vi.stubGlobal('scrollTo', vi.fn());
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }));
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null);
  Object.assign(document, { fonts: Object.assign(new EventTarget(), { ready: Promise.resolve() }) });
  Element.prototype.scrollIntoView = vi.fn();
  Element.prototype.scrollTo = vi.fn();
  HTMLDialogElement.prototype.showModal = function () {
    this.open = true;
  };
  HTMLDialogElement.prototype.close = function () {
    this.open = false;
  };
}

/**
 * The whole console in jsdom, signed in to a simulated cluster through the real engine, on a simulated clock. For what
 * pages say and forms do; layout, focus and drawing need a browser. Its tests are called `console*.test.tsx`,
 * and hand in the code that writes, which only a test may import.
 */
export async function openConsole(
  writing: Pick<EngineDeps, 'commands'> & Partial<Pick<EngineDeps, 'audit'>> & { readonly flows: Flows },
  cluster: ScriptedCluster,
  path: string,
  filter?: ReplyFilter,
  settings: Partial<ConnectRequest> = {},
) {
  await loadEnglishMessages();
  stubBrowser();
  vi.useFakeTimers({
    toFake: [
      'Date',
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'requestAnimationFrame',
      'cancelAnimationFrame',
    ],
  });
  // By default each query that finds nothing prints the whole document.
  const { getElementError } = getConfig();
  configure({ getElementError: (message) => new Error(message ?? '') });
  onTestFinished(() => {
    configure({ getElementError });
    cleanup();
    window.history.replaceState(null, '', '/');
    queries.clear();
    localStorage.clear();
    sessionStorage.clear();
    vi.useRealTimers();
  });
  const clock = { ...systemClock(), random: () => 1 };
  const transport = fakeTransport(cluster, clock, filter);
  const connectTransport = () => Promise.resolve(ok(transport));
  const deps = { ...memoryEngineDeps(), clock, connectTransport, ...writing };
  const link = { delay: 0 };
  const client = new EngineClient(inProcess(deps, link), deps.build);
  const login = { urls: [], credentials: { kind: 'anonymous' }, inboxPrefix: null } as const;
  void client.request('connect', { ...login, accountPrefix: '{account}.$JS.API', ...settings });
  await pass(1000);

  window.history.replaceState(null, '', `#/c/${cluster.name}/${path}`);
  const history = createHashHistory();
  onTestFinished(() => history.destroy());
  const router = makeRouter(() => <ConsoleShell />, history);
  await router.load();
  render(
    <EngineProvider client={client}>
      <FlowsProvider flows={writing.flows}>
        <RouterProvider router={router} />
      </FlowsProvider>
    </EngineProvider>,
  );
  return {
    emit: transport.emit,
    /** From now on each message between the page and its engine takes this long. */
    delayLink: (ms: number) => void (link.delay = ms),
    address: () => history.location.href,
    goTo: async (next: string) => {
      act(() => history.push(`/c/${cluster.name}/${next}`));
      await pass(step);
    },
  };
}
