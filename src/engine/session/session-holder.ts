import type { ConnectRequest, InstallationSettings } from '#contract/features/sign-in.ts';
import type { ConnectProblem, OpError } from '#domain/session/access/errors.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import { defaultPollLimits } from '#domain/session/installation/poll-limits.ts';
import { err, type Result } from '#lib/result.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { EngineStatus, FromEngine } from '#engine/protocol.ts';
import { SharedPolls } from '#engine/serving/shared-polls.ts';
import type { WatchBoard } from '#engine/serving/watch-board.ts';
import { AuditBacklog } from '#engine/storage/audit-backlog.ts';
import { forTenant } from '#engine/tenant/tenant-session.ts';
import { Beat } from './beat.ts';
import { EngineSession } from './engine-session.ts';
import type { EngineView } from './engine-view.ts';
import { FaultReporter } from './fault.ts';
import type { SessionDeps } from './session-deps.ts';

/** The status while signed out. */
export const idleStatus: EngineStatus = {
  link: 'closed',
  connectedTo: null,
  identity: null,
  problem: null,
  nextAttemptIn: null,
  traffic: { requests: 0, bytesIn: 0, undecodable: 0 },
};

/** A page that uses the session. */
export interface Audience {
  readonly board: Pick<WatchBoard, 'show' | 'restart' | 'watched'>;
  readonly post: (message: FromEngine) => void;
  isVisible: boolean;
}

/** A host that owns the session, and keeps it polling at full rate even while no page is visible. */
export interface SessionOwner {
  /** The result of each {@link SessionHolder.signIn}. */
  readonly onSignIn: (result: Result<Identity, OpError>) => void;
  readonly onFault: (what: string) => void;
  /** The session is about to be replaced for that reason. */
  readonly onClockSetBack: () => void;
}

/** Holds the session with a cluster for any number of pages. It polls what at least one of them watches. */
export class SessionHolder {
  readonly engine: EngineDeps;
  /** `null` if there is only one page. */
  readonly polls: SharedPolls<Result<unknown, OpError>> | null;
  readonly #owner: SessionOwner | null;
  readonly #pages = new Set<Audience>();
  readonly #faults: FaultReporter;
  readonly #audit: AuditBacklog;
  readonly #beat: Beat;
  #session: EngineSession | null = null;
  #view: EngineView | null = null;
  /** What pages are shown until the first session has a view. */
  #meanwhile: EngineView | null = null;
  /** The settings of the current session. */
  #settings: InstallationSettings = { accountPrefix: '' };
  #connecting: AbortController | null = null;
  /** Why there is no session, unless that is due to a sign-out. */
  #problem: ConnectProblem | null = null;

  constructor(engine: EngineDeps, owner: SessionOwner | null) {
    const { clock } = engine;
    this.engine = engine;
    this.#owner = owner;
    this.polls = owner && new SharedPolls(clock);
    this.#faults = new FaultReporter(
      () => clock.now(),
      (what) => {
        owner?.onFault(what);
        this.#postToAll({ type: 'fault', what });
      },
    );
    this.#audit = new AuditBacklog({ store: engine.audit, clock, onChange: this.#sendStatus, onError: this.fault });
    this.#beat = new Beat(
      clock,
      (seq, at) => {
        this.#postToAll({ type: 'beat', seq, at, link: this.status.link });
        if (this.#session || owner) this.#sendStatus();
      },
      (jump) => {
        if (jump === 'ahead') this.#session?.wake();
        // The latest report wins, so everything new would be ignored until the clock has caught up.
        else if (this.#session) {
          owner?.onClockSetBack();
          this.signIn({ ...this.#session.request });
        }
      },
    );
  }

  get session(): EngineSession | null {
    return this.#session;
  }

  /** `null` until the first model of the session. */
  get view(): EngineView | null {
    return this.#view;
  }

  get status(): EngineStatus {
    const session = this.#session;
    const { identity, ...rest } = session?.status ?? { ...idleStatus, problem: this.#problem };
    const unwritten = this.#audit.size + (session?.storage?.unwritten ?? 0);
    const isUnread = this.#audit.isUnread || session?.storage?.isUnread === true;
    const auditCutAt = session?.storage?.cutAt ?? null;
    return {
      ...rest,
      ...(auditCutAt !== null && { auditCutAt }),
      ...(this.#meanwhile && { historyOf: this.#meanwhile.cluster.key }),
      identity: identity && { ...identity, readOnly: this.#settings.readOnly === true },
      auditLog: unwritten > 0 || isUnread ? { unwritten, isUnread } : null,
    };
  }

  /** Reports an otherwise uncaught error. */
  readonly fault = (error: unknown): void => this.#faults.report(error);

  /** Adds a page, which gets the newest view at once. Returns a function that removes it. */
  join(page: Audience): () => void {
    this.#pages.add(page);
    const view = this.#view ?? this.#meanwhile;
    if (view) showTo([page], view, this.fault);
    page.post({ type: 'status', status: this.status });
    return () => {
      this.#pages.delete(page);
      this.adjustPolls();
    };
  }

  /** Shows pages what is known without a session. */
  showMeanwhile(view: EngineView): void {
    this.#meanwhile = view;
    showTo(this.#pages, view, this.fault);
  }

  /** Call when a page's watches or visibility change. */
  adjustPolls(): void {
    const pages = [...this.#pages];
    const watches = pages.flatMap(({ board }) => board.watched());
    this.#session?.setWatched(watches, this.#owner !== null || pages.some(({ isVisible }) => isVisible));
  }

  /** Replaces the session at a page's request. The page reports a failure itself. */
  connect(request: ConnectRequest, signal: AbortSignal): Promise<Result<Identity, OpError>> {
    this.disconnect();
    return this.#open(request, signal);
  }

  /** Replaces the session without a page's request, so a failure becomes part of the status. */
  signIn(request: ConnectRequest): void {
    this.#close();
    this.#open(request, new AbortController().signal)
      .then((result) => {
        if (result.ok) this.#setProblem(null);
        else if (result.error.code === 'connect') this.#setProblem(result.error.problem);
        this.#owner?.onSignIn(result);
      })
      .catch(this.fault);
  }

  disconnect(): void {
    this.#setProblem(null);
    this.#close();
  }

  /** Ignored if the account prefix differs, because that needs a new sign-in. */
  changeSettings(settings: InstallationSettings): void {
    if (settings.accountPrefix === this.#settings.accountPrefix) this.#settings = settings;
    this.#sendStatus();
  }

  stop(): void {
    this.#beat.stop();
    this.disconnect();
  }

  async #open(request: ConnectRequest, signal: AbortSignal): Promise<Result<Identity, OpError>> {
    const connecting = new AbortController();
    const isAborted = () => connecting.signal.aborted;
    this.#connecting = connecting;
    this.#settings = request;
    signal.addEventListener('abort', () => connecting.abort());
    const { urls, credentials, inboxPrefix } = request;
    const { engine } = this;
    const opened = await engine.connectTransport({ urls, credentials, inboxPrefix }, engine.clock, connecting.signal);
    if (!opened.ok) return err(isAborted() ? { code: 'aborted' } : { code: 'connect', problem: opened.error });
    const deps: SessionDeps = {
      engine: { ...engine, audit: this.#audit },
      transport: opened.value,
      request: this.#following(request),
      onView: (view) => this.#show(view),
      onStatus: this.#sendStatus,
      // The copy fixes the settings, which the session's request reads through getters.
      onOther: () => this.signIn({ ...session.request }),
      onError: this.fault,
    };
    const fitted = await this.#fitToUser(deps, connecting.signal);
    if (!fitted.ok || isAborted()) {
      opened.value.close();
      return err(fitted.ok || isAborted() ? { code: 'aborted' } : { code: 'connect', problem: fitted.error });
    }
    const session: EngineSession = new EngineSession(fitted.value);
    this.#session = session;
    this.adjustPolls();
    const started = await session.start();
    // Another connect or a disconnect came in between.
    if (this.#session !== session) return err({ code: 'aborted' });
    if (started.ok && !isAborted()) return started;
    this.#close();
    return started.ok ? err({ code: 'aborted' }) : err({ code: 'connect', problem: started.error });
  }

  /** The connection has no session yet that would close it after an error. */
  async #fitToUser(deps: SessionDeps, signal: AbortSignal): Promise<Result<SessionDeps, ConnectProblem>> {
    try {
      return await forTenant(deps, signal);
    } catch (error) {
      deps.transport.close();
      throw error;
    }
  }

  /** Returns the request with getters that always read the current settings. */
  #following(request: ConnectRequest): ConnectRequest {
    const now = () => this.#settings;
    return {
      ...request,
      get audit() {
        return now().audit ?? null;
      },
      get thresholds() {
        return now().thresholds ?? {};
      },
      get pollBudget() {
        return now().pollBudget ?? defaultPollLimits;
      },
      get readOnly() {
        return now().readOnly === true;
      },
    };
  }

  #close(): void {
    this.#connecting?.abort();
    this.#connecting = null;
    if (!this.#session) return;
    this.#session.stop();
    this.#session = null;
    this.#view = null;
    if (!this.#meanwhile) for (const { board } of this.#pages) board.restart();
    this.#sendStatus();
  }

  #show(view: EngineView): void {
    this.#meanwhile = null;
    this.#view = view;
    showTo(this.#pages, view, this.fault);
  }

  #setProblem(problem: ConnectProblem | null): void {
    if (problem === this.#problem) return;
    this.#problem = problem;
    this.#sendStatus();
  }

  readonly #sendStatus = (): void => this.#postToAll({ type: 'status', status: this.status });

  #postToAll(message: FromEngine): void {
    for (const { post } of this.#pages) post(message);
  }
}

/** An error in one page's watches must not keep the view from the others. */
export function showTo(pages: Iterable<Audience>, view: EngineView, fault: (error: unknown) => void): void {
  for (const { board } of pages) {
    try {
      board.show(view);
    } catch (error) {
      fault(error);
    }
  }
}
