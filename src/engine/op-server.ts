import type { ConnectProblem, OpError } from '../domain/session/access/errors';
import type { Identity } from '../domain/session/access/identity';
import { randomId } from '../lib/random-id';
import { err, ok, type Result } from '../lib/result';
import type { Transport } from '../transport/transport';
import type { EngineDeps } from './deps';
import type { EngineSession } from './engine-session';
import { describe } from './fault';
import type { ConnectRequest, FromEngine, InstallationSettings, OpName, Ops } from './protocol';
import { withStorageTimeout } from './storage-timeout';

export interface OpServerDeps {
  readonly post: (message: FromEngine) => void;
  readonly fault: (error: unknown) => void;
  readonly openSession: (transport: Transport, request: ConnectRequest) => EngineSession;
  readonly sessionClosed: () => void;
  /** {@link OpServer.isReadOnly} or {@link OpServer.problem} changed. */
  readonly onChange: () => void;
}

type OpHandlers = {
  readonly [Name in OpName]: (
    args: Ops[Name]['args'],
    signal: AbortSignal,
    sent: () => void,
  ) => Promise<Result<Ops[Name]['value'], OpError>>;
};

/** Handles the page's requests and owns the session that they apply to. */
export class OpServer {
  readonly #engine: EngineDeps;
  readonly #deps: OpServerDeps;
  readonly #running = new Map<number, AbortController>();
  readonly #handlers: OpHandlers;
  #session: EngineSession | null = null;
  /** The settings of the current session. */
  #settings: InstallationSettings = { accountPrefix: '' };
  #connecting: AbortController | null = null;
  #problem: ConnectProblem | null = null;
  /** Name of the key that seals this page's credentials. An engine that replaces a lost one inherits it. */
  #keyName: string;

  constructor(engine: EngineDeps, deps: OpServerDeps) {
    this.#engine = engine;
    this.#deps = deps;
    this.#keyName = `${String(engine.clock.now())} ${randomId()}`;
    this.#handlers = {
      connect: (request, signal) => this.#connect(request, signal),
      reconnectSealed: async (sealed, signal) => {
        this.#keyName = sealed.keyName;
        const { unseal } = await import('./seal');
        const request = engine.keys && (await withStorageTimeout(engine.clock, unseal(engine.keys, sealed)));
        return request ? this.#connect(request, signal) : err({ code: 'notAvailable' });
      },
      seal: async () => {
        const session = this.#session;
        if (!session || !engine.keys) return ok(null);
        // Nothing waits for this, so it is loaded after the first model.
        const { seal } = await import('./seal');
        return ok(await seal(engine.keys, this.#keyName, session.request));
      },
      disconnect: async () => {
        this.#close();
        // Sign-out succeeds even if the browser is slow to delete the key, or fails to.
        if (engine.keys) await withStorageTimeout(engine.clock, engine.keys.clear(this.#keyName)).catch(deps.fault);
        return ok(null);
      },
      settings: (settings) => {
        if (settings.accountPrefix === this.#settings.accountPrefix) this.#settings = settings;
        deps.onChange();
        return Promise.resolve(ok(null));
      },
      refresh: async () => {
        await this.#session?.refresh();
        return this.#session ? ok(null) : err({ code: 'notAvailable' });
      },
      recording: () =>
        Promise.resolve(this.#session ? ok(this.#session.recording()) : err({ code: 'notAvailable' as const })),
      evacuate: async (request) => {
        const port = await this.#session?.commands();
        return port ? ok(await port.evacuate(request)) : err({ code: 'notAvailable' });
      },
      planCommand: async (command) => {
        const port = await this.#session?.commands();
        return port ? ok(await port.plan(command)) : err({ code: 'notAvailable' });
      },
      runCommand: async (plan, signal, sent) => {
        (await this.#session?.commands())?.onSent(plan, sent);
        const ran = await this.#session?.run(plan, signal);
        if (!ran) return err({ code: 'notAvailable' });
        return ran.ok ? ran : err({ code: 'refused', reason: ran.error });
      },
      accountAccess: () =>
        Promise.resolve(this.#session ? ok(this.#session.accountAccess()) : err({ code: 'notAvailable' as const })),
      connectAccount: async (signIn, signal) => {
        const port = await this.#session?.commands();
        return port ? port.connectAccount(signIn, signal) : err({ code: 'notAvailable' });
      },
      clients: async (server) => {
        const port = await this.#session?.commands();
        return port ? ok(await port.clients(server)) : err({ code: 'notAvailable' });
      },
      accountQuery: async (request, signal) => {
        const port = await this.#session?.commands();
        return port ? ok(await port.accountQuery(request, signal)) : err({ code: 'notAvailable' });
      },
      disconnectAccount: async (account) => {
        await (await this.#session?.commands())?.disconnectAccount(account);
        return ok(null);
      },
    };
  }

  get session(): EngineSession | null {
    return this.#session;
  }

  /** Whether the current installation settings make this page read-only. */
  get isReadOnly(): boolean {
    return this.#settings.readOnly === true;
  }

  /** Why the session ended without a sign-out, or `null` if it did not. */
  get problem(): ConnectProblem | null {
    return this.#problem;
  }

  /**
   * Starts a new session with the same credentials, with whichever cluster responds now. Discards the current model.
   */
  signInAgain(): void {
    if (!this.#session) return;
    // Snapshots the settings, because the request's getters follow those of the current session.
    const request = { ...this.#session.request };
    this.#connect(request, new AbortController().signal)
      .then((again) => {
        if (!again.ok && again.error.code === 'connect') this.#setProblem(again.error.problem);
      })
      .catch(this.#deps.fault);
  }

  request(id: number, op: OpName, args: unknown): void {
    const controller = new AbortController();
    this.#running.set(id, controller);
    this.#handle(op, args, controller.signal, () => this.#deps.post({ type: 'sent', id }))
      .catch((error: unknown): Result<unknown, OpError> => {
        this.#deps.fault(error);
        return err({ code: 'bug', detail: describe(error) });
      })
      .then((result) => {
        this.#running.delete(id);
        const aborted = controller.signal.aborted && !result.ok;
        if (result.ok) this.#deps.post({ type: 'res', id, ok: true, value: result.value });
        else this.#deps.post({ type: 'res', id, ok: false, error: aborted ? { code: 'aborted' } : result.error });
      })
      .catch(this.#deps.fault);
  }

  abort(id: number): void {
    this.#running.get(id)?.abort();
  }

  stop(): void {
    for (const controller of this.#running.values()) controller.abort();
    this.#close();
  }

  async #handle(op: OpName, args: unknown, signal: AbortSignal, sent: () => void): Promise<Result<unknown, OpError>> {
    if (!Object.hasOwn(this.#handlers, op)) return err({ code: 'notAvailable' });
    // Both ends are from the same build, as `hello` proves, so the arguments have the type given in the table of ops.
    // oxlint-disable-next-line typescript/consistent-type-assertions
    const handler = this.#handlers[op] as (
      args: unknown,
      signal: AbortSignal,
      sent: () => void,
    ) => Promise<Result<unknown, OpError>>;
    return handler(args, signal, sent);
  }

  async #connect(request: ConnectRequest, signal: AbortSignal): Promise<Result<Identity, OpError>> {
    this.#close();
    const connecting = new AbortController();
    this.#connecting = connecting;
    this.#settings = request;
    signal.addEventListener('abort', () => connecting.abort());
    const { urls, credentials, inboxPrefix } = request;
    const options = { urls, credentials, inboxPrefix };
    const opened = await this.#engine.connectTransport(options, this.#engine.clock, connecting.signal);
    if (!opened.ok) return err({ code: 'connect', problem: opened.error });
    if (isAborted(connecting)) {
      opened.value.close();
      return err({ code: 'aborted' });
    }
    const session = this.#deps.openSession(opened.value, this.#following(request));
    this.#session = session;
    const started = await session.start();
    // Another connect or a disconnect came in between.
    if (this.#session !== session) return err({ code: 'aborted' });
    if (started.ok && !isAborted(connecting)) return started;
    this.#close();
    return started.ok ? err({ code: 'aborted' }) : err({ code: 'connect', problem: started.error });
  }

  /** Returns the request with getters that always read the current settings. */
  #following(request: ConnectRequest): ConnectRequest {
    const now = () => this.#settings;
    return {
      ...request,
      get audit() {
        return now().audit ?? null;
      },
      get readOnly() {
        return now().readOnly === true;
      },
    };
  }

  #setProblem(problem: ConnectProblem | null): void {
    if (problem === this.#problem) return;
    this.#problem = problem;
    this.#deps.onChange();
  }

  #close(): void {
    this.#setProblem(null);
    this.#connecting?.abort();
    this.#connecting = null;
    if (!this.#session) return;
    this.#session.stop();
    this.#session = null;
    this.#deps.sessionClosed();
  }
}

/** A separate function, so that TypeScript does not narrow the state from an earlier check. */
function isAborted(controller: AbortController): boolean {
  return controller.signal.aborted;
}
