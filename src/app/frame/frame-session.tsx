import { RouterProvider, type AnyRouter } from '@tanstack/react-router';
import type { DurationMs } from '#domain/base/time.ts';
import { confineStorage, forgetConfined, isStorageBlocked } from '#lib/storage.ts';
import type { EmbedConfig } from '#sdk/protocol.ts';
import { watchOwnActions } from '#state/actions/own-actions.ts';
import { workInProgress } from '#state/actions/work-in-progress.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { FlowsProvider, type Flows } from '#state/flows.tsx';
import { frameSettings } from '#state/frame.ts';
import type { TokenSignIn } from '#state/sign-in/token-sign-in.ts';
import { LeaveGuard } from '#app/shell/leave-guard.tsx';
import { auditCopier } from './audit-copies.ts';
import { fetchClockOffset } from './clock-offset.ts';
import { FrameRoutes, routeInAddress } from './frame-routes.ts';
import { FrameShell } from './frame-shell.tsx';
import { statusOf, type FrameStatus } from './frame-status.ts';
import type { FrameView } from './frame-view.tsx';
import type { Send } from './host-link.ts';
import type { HostMessage } from './host-messages.ts';
import { HostQuestions } from './host-questions.ts';
import { reloadOnNewBuild } from './new-build.ts';
import { RouteReporter } from './route-reporter.tsx';
import { TokenKeeper, type TokenState } from './token-keeper.ts';

/** How long a frame that is signed in waits for its cluster before it says so (ms). */
const patience: DurationMs = 10_000;

export interface FrameParts {
  readonly config: EmbedConfig;
  readonly signIn: TokenSignIn;
  readonly flows: Flows;
  readonly view: FrameView;
  readonly send: Send;
  readonly reportStatus: (status: FrameStatus) => void;
}

/** The messages that need an engine. */
export type SessionMessage = Exclude<HostMessage, { type: 'theme' | 'locale' | 'focus' }>;

/** A frame's life from its first request for a token until the host revokes it. */
export class FrameSession {
  readonly #parts: FrameParts;
  readonly #routes: FrameRoutes;
  readonly #questions: HostQuestions;
  readonly #keeper: TokenKeeper;
  readonly #stops: readonly (() => void)[];
  #token: TokenState = { isSignedIn: false, lost: null, failed: null };
  /** Whose data this document has shown. */
  #holder: string | null = null;
  /** The cluster whose pages are shown, or about to be. */
  #entered: { readonly key: string; router?: AnyRouter } | null = null;
  #waiting: ReturnType<typeof setTimeout> | null = null;
  #isVisible = true;
  #isRevoked = false;

  constructor(parts: FrameParts) {
    const { config, signIn, view, send } = parts;
    const { scopes, chrome, autoHeight = false } = config;
    const { client } = signIn;
    this.#parts = parts;
    this.#routes = new FrameRoutes(send);
    this.#questions = new HostQuestions(send);
    const confirm = config.confirm === true ? this.#questions.ask.bind(this.#questions) : null;
    frameSettings.setState({ scopes, chrome, autoHeight, confirm }, true);
    this.#navigate(config.route ?? routeInAddress() ?? '/');
    this.#keeper = new TokenKeeper({
      signIn,
      request: (request) => send('token-request', { ...request, scopes }),
      clockOffset: fetchClockOffset,
      onChange: (token) => {
        this.#token = token;
        this.#update();
      },
    });
    view.setRetry(() => this.#keeper.retry());
    // Afterwards, because an engine drops its rows just before it says that the token is lost.
    const onLife = () =>
      queueMicrotask(() => {
        this.#keeper.wake();
        this.#update();
      });
    document.addEventListener('visibilitychange', onLife);
    this.#stops = [
      client.state.subscribe(onLife),
      client.subscribe('cluster', {}, onLife),
      reloadOnNewBuild(client),
      watchOwnActions(auditCopier(client, send)),
    ];
  }

  receive(message: SessionMessage): void {
    if (this.#isRevoked) return;
    switch (message.type) {
      case 'token':
        this.#keeper.take(message.p);
        break;
      case 'token-error':
        this.#keeper.refuse(message.p);
        break;
      case 'navigate':
        this.#navigate(message.p.route, message.id);
        break;
      case 'confirm-result':
        this.#questions.answer(message.p.nonce, message.p.ok);
        break;
      case 'visibility':
        this.#isVisible = message.p.visible;
        this.#draw();
        break;
      case 'revoke':
        this.#revoke();
        break;
    }
  }

  #navigate(route: string, id?: string): void {
    const { view } = this.#parts;
    view.setProblem('route', null);
    if (!this.#routes.go(route, id)) view.setProblem('route', 'bad-route');
  }

  #revoke(): void {
    const { signIn, view, reportStatus } = this.#parts;
    this.#isRevoked = true;
    for (const stop of this.#stops) stop();
    this.#leave();
    forgetConfined();
    view.setProblem('start', 'signed-out');
    reportStatus({ state: 'auth' });
    void this.#keeper.stop().finally(() => signIn.client.close());
  }

  #update(): void {
    if (this.#isRevoked) return;
    const { signIn, view, reportStatus } = this.#parts;
    const engine = signIn.client.state.getState();
    const { isSignedIn, lost, failed } = this.#token;
    const cluster = isSignedIn ? (signIn.client.rows('cluster').listing.getState().rows[0] ?? null) : null;
    view.setProblem('build', engine.wrongBuild ? 'new-build' : null);
    view.setProblem('lost', lost);
    view.setProblem('failed', failed);
    this.#awaitCluster(isSignedIn && cluster === null);
    if (cluster === null) this.#leave();
    else if (cluster.key !== this.#entered?.key) {
      const { person, status } = engine;
      const holder = [cluster.tenant ?? status?.identity?.account ?? '', person?.name ?? signIn.holder ?? ''];
      this.#enter(cluster.key, JSON.stringify(holder));
    }
    reportStatus(statusOf(this.#token, engine, cluster));
  }

  #awaitCluster(isWaiting: boolean): void {
    const { view } = this.#parts;
    if (isWaiting) this.#waiting ??= setTimeout(() => view.setProblem('cluster', 'unreachable'), patience);
    else if (this.#waiting !== null) {
      clearTimeout(this.#waiting);
      this.#waiting = null;
      view.setProblem('cluster', null);
    }
  }

  #enter(key: string, holder: string): void {
    if (this.#holder === null) {
      this.#holder = holder;
      confineStorage(holder);
      if (isStorageBlocked()) this.#parts.view.setProblem('storage', 'storage-blocked');
    }
    const entered = { key };
    this.#entered = entered;
    // Only a new document is sure to hold nothing of the previous person.
    if (holder !== this.#holder) {
      location.reload();
      return;
    }
    void this.#routes
      .enter(key, () => this.#shell())
      .then((router) => {
        if (this.#entered === entered) this.#entered = { key, router };
        this.#draw();
      });
  }

  /** Drops all that was shown. Drafts stay in memory, for when the same person is signed in again. */
  #leave(): void {
    if (this.#isRevoked) this.#awaitCluster(false);
    if (this.#entered === null) return;
    this.#entered = null;
    this.#questions.withdrawAll();
    this.#parts.view.removePages();
    this.#routes.leave();
    workInProgress.getState().question?.answer(false);
    workInProgress.setState({ works: [] });
    queries.clear();
  }

  #draw(): void {
    const { signIn, flows, view } = this.#parts;
    const router = this.#entered?.router;
    if (router === undefined) return;
    view.showPages(
      <EngineProvider client={signIn.client} isShown={this.#isVisible}>
        <FlowsProvider flows={flows}>
          <RouterProvider router={router} />
        </FlowsProvider>
      </EngineProvider>,
    );
  }

  readonly #onPage = (href: string, title: string) => {
    if (this.#routes.report(href, title)) this.#parts.view.setProblem('route', null);
  };

  /** Has no connect screen: `/connect` leads to the overview. */
  #shell() {
    return (
      <>
        <FrameShell />
        <RouteReporter onPage={this.#onPage} />
        <LeaveGuard />
      </>
    );
  }
}
