import type { DurationMs } from '../domain/base/time';
import type { ConnectProblem, OpError } from '../domain/session/access/errors';
import type { Identity } from '../domain/session/access/identity';
import type { EngineDeps } from '../engine/deps';
import type { EngineSession } from '../engine/engine-session';
import type { InstallationSettings } from '../engine/protocol';
import { SessionHolder } from '../engine/session-holder';
import { err, ok, type Result } from '../lib/result';
import { explainProblem } from './nats/explain-problem';
import type { NatsTarget } from './nats/target';
import type { Terminal } from './terminal';
import type { Situation } from './webhook/announcer';

/** Pause after a failed sign-in to the cluster, and to an account (ms). */
const signInPause: DurationMs = 2000;
const accountPause: DurationMs = 10_000;

export interface ClusterSessionOptions {
  readonly target: NatsTarget;
  /** Users of accounts, for publishing, keys, objects and backups. */
  readonly accounts: readonly NatsTarget[];
  readonly settings: InstallationSettings;
  readonly terminal: Terminal;
  readonly onConnected: () => Promise<void>;
}

/** The service's session with its cluster. Signs in until that succeeds; from then on the transport reconnects. */
export class ClusterSession {
  readonly holder: SessionHolder;
  readonly #options: ClusterSessionOptions;
  #onFirst: ((result: Result<null, ConnectProblem>) => void) | null = null;
  #lastProblem: ConnectProblem['code'] | null = null;
  #isStopped = false;

  constructor(engine: EngineDeps, options: ClusterSessionOptions) {
    this.#options = options;
    this.holder = new SessionHolder(engine, {
      onSignIn: (result) => void this.#signedIn(result).catch(this.holder.fault),
      onFault: (what) => options.terminal.warn(`Internal error: ${what}`),
    });
  }

  get situation(): Situation {
    const { view, status } = this.holder;
    const problem = view === null ? status.problem : null;
    return { view, failure: problem && explainProblem(problem, this.#options.target) };
  }

  /** Resolves with the result of the first attempt. After a failure, attempts continue until {@link stop}. */
  start(): Promise<Result<null, ConnectProblem>> {
    return new Promise((resolve) => {
      this.#onFirst = resolve;
      this.#signIn();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.holder.stop();
  }

  #signIn(): void {
    const { target, settings } = this.#options;
    if (!this.#isStopped) this.holder.signIn({ ...target.signIn, ...settings });
  }

  async #signedIn(result: Result<Identity, OpError>): Promise<void> {
    const { target, accounts, terminal } = this.#options;
    const { session, status, engine } = this.holder;
    const onFirst = this.#onFirst;
    this.#onFirst = null;
    if (result.ok && session !== null) {
      this.#lastProblem = null;
      const user = result.value.userName ?? result.value.user;
      terminal.say(`Connected to ${status.connectedTo ?? target.name}${user === null ? '' : ` as ${user}`}.`);
      this.#checkDomain();
      await this.#options.onConnected();
      await Promise.all(accounts.map((account) => this.#signInToAccount(session, account, true)));
      onFirst?.(ok(null));
    } else if (!result.ok && result.error.code === 'connect') {
      const { problem } = result.error;
      if (onFirst === null && problem.code !== this.#lastProblem) terminal.explain(explainProblem(problem, target));
      this.#lastProblem = problem.code;
      engine.clock.after(signInPause, () => this.#signIn());
      onFirst?.(err(problem));
    }
  }

  /** The system account sees all domains that share it, so a context's domain selects nothing. It may be missing, though. */
  #checkDomain(): void {
    const { target, terminal } = this.#options;
    if (target.domain === null) return;
    const servers = [...(this.holder.view?.model.servers.values() ?? [])];
    if (servers.some(({ domain }) => domain === target.domain))
      terminal.say(`The JetStream domain ${target.domain} is shown together with any others.`);
    else
      terminal.explain({
        problem: `No responding server is in the context's JetStream domain ${target.domain}.`,
        next: 'Connect to a server of that domain, or let its leaf node share the system account.',
      });
  }

  /** A failure is no reason to withhold the rest of the cluster, so it is reported once and tried again. */
  async #signInToAccount(session: EngineSession, account: NatsTarget, isFirst: boolean): Promise<void> {
    const { terminal } = this.#options;
    const commands = await session.commands();
    const result = await commands?.connectAccount({ ...account.signIn, account: null }, new AbortController().signal);
    if (this.holder.session !== session) return;
    if (result?.ok === true) terminal.say(`Signed in to the account ${result.value.name}.`);
    else if (result?.error.code === 'connect') {
      if (isFirst) terminal.explain(explainProblem(result.error.problem, account));
      this.holder.engine.clock.after(accountPause, () => {
        this.#signInToAccount(session, account, false).catch(this.holder.fault);
      });
    } else {
      terminal.explain({
        problem: `The account context ${account.name} is not used.`,
        next: 'It needs a user outside the system account, a main context with a system account user, and nats-server 2.10 or newer.',
      });
    }
  }
}
