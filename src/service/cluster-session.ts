import { leadsToCluster } from '#commands/account-cluster.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConnectProblem, OpError } from '#domain/session/access/errors.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import type { EngineSession } from '#engine/session/engine-session.ts';
import { SessionHolder } from '#engine/session/session-holder.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import type { ClusterSetup } from './clusters/read-clusters.ts';
import type { StartFailure } from './failure.ts';
import type { Monitoring } from './monitoring/monitoring.ts';
import { explainProblem } from './nats/explain-problem.ts';
import type { NatsTarget } from './nats/target.ts';
import { withFacts, type Terminal } from './terminal.ts';
import type { Situation } from './webhook/announcer.ts';

/** Pause after a failed sign-in to the cluster, and to an account (ms). */
const signInPause: DurationMs = 2000;
const accountPause: DurationMs = 10_000;

const oneAccount = 'This user sees its own account. To see the servers too, add --monitor URLS or use a system user.';
const clockSetBack =
  "This machine's clock was set back, so Conclave signs in again. An evacuation starts no further moves, and account users that were entered on a page must be entered again.";

export interface ClusterSessionOptions extends Pick<ClusterSetup, 'target' | 'hasUser' | 'accounts' | 'settings'> {
  readonly monitoring: Monitoring | null;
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
    this.#options = { ...options, terminal: withFacts({ event: 'connection' }, options.terminal) };
    this.holder = new SessionHolder(engine, {
      onSignIn: (result) => void this.#signedIn(result).catch(this.holder.fault),
      onFault: (what) => options.terminal.warn(`Internal error: ${what}`),
      onClockSetBack: () => options.terminal.warn(clockSetBack),
    });
  }

  get situation(): Situation {
    const { view, status, session } = this.holder;
    const problem = view === null ? status.problem : null;
    const findings = session?.modules?.get(DiagnosisModule) ?? null;
    return {
      view: view && { ...view, incidents: view.rows('incidents'), findings },
      failure: problem && this.explain(problem),
    };
  }

  explain(problem: ConnectProblem): StartFailure {
    const { monitoring, target } = this.#options;
    return monitoring?.explain(problem) ?? explainProblem(problem, target);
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

  get #servers(): readonly ServerModel[] {
    return [...(this.holder.view?.model.servers.values() ?? [])];
  }

  #signIn(): void {
    const { target, hasUser, monitoring, settings } = this.#options;
    const { signIn } = monitoring ?? target;
    if (!this.#isStopped) this.holder.signIn({ ...signIn, ...settings, ...(!hasUser && { readOnly: true }) });
  }

  async #signedIn(result: Result<Identity, OpError>): Promise<void> {
    const { target, hasUser, accounts, terminal } = this.#options;
    const { session, status, engine } = this.holder;
    const onFirst = this.#onFirst;
    this.#onFirst = null;
    if (result.ok && session !== null) {
      this.#lastProblem = null;
      const user = result.value.userName ?? result.value.user;
      if (hasUser)
        terminal.say(`Connected to ${status.connectedTo ?? target.name}${user === null ? '' : ` as ${user}`}.`);
      if (result.value.role === 'tenant') terminal.say(oneAccount);
      else this.#checkDomain();
      await this.#options.onConnected();
      // First, so that an account context for the same account replaces it.
      if (hasUser && result.value.role === 'monitor') await this.#signInToAccount(session, target, null);
      await Promise.all(accounts.map((account) => this.#signInToAccount(session, account, null)));
      onFirst?.(ok(null));
    } else if (!result.ok && result.error.code === 'connect') {
      const { problem } = result.error;
      if (onFirst === null && problem.code !== this.#lastProblem) terminal.explain(this.explain(problem));
      this.#lastProblem = problem.code;
      engine.clock.after(signInPause, () => this.#signIn());
      onFirst?.(err(problem));
    }
  }

  /** The system account sees all domains that share it, so a context's domain selects nothing. It may be missing, though. */
  #checkDomain(): void {
    const { target, terminal } = this.#options;
    if (target.domain === null) return;
    if (this.#servers.some(({ domain }) => domain === target.domain))
      terminal.say(`The JetStream domain ${target.domain} is shown together with any others.`);
    else
      terminal.explain({
        problem: `No responding server is in the context's JetStream domain ${target.domain}.`,
        next: 'Connect to a server of that domain, or let its leaf node share the system account.',
      });
  }

  /** A failure is no reason to withhold the rest of the cluster, so it is tried again, and reported when its kind changes. */
  async #signInToAccount(session: EngineSession, account: NatsTarget, reported: string | null): Promise<void> {
    const { target, monitoring, terminal } = this.#options;
    const commands = await session.modules?.get(ActionsModule).commands();
    const check = { isForeign: false };
    const isKnown = (id: string) =>
      this.#servers.some((server) => server.id === id) || monitoring?.isMember(id) === true;
    const accepts = async (transport: Transport) => {
      check.isForeign = account !== target && !(await leadsToCluster(transport, isKnown));
      return !check.isForeign;
    };
    const signIn = { ...account.signIn, account: null };
    const result = await commands?.accounts.connect(signIn, new AbortController().signal, accepts);
    if (this.holder.session !== session) return;
    const retry = (kind: string, failure: StartFailure) => {
      if (kind !== reported) terminal.explain(failure);
      this.holder.engine.clock.after(accountPause, () => {
        this.#signInToAccount(session, account, kind).catch(this.holder.fault);
      });
    };
    if (result?.ok === true) terminal.say(`Signed in to the account ${result.value.name}.`);
    else if (result?.error.code === 'connect') retry('connect', explainProblem(result.error.problem, account));
    // Not final: a server that has just started may be unknown yet, and a leaf node may be cut off.
    else if (check.isForeign) {
      retry('foreign', {
        problem: `The account context ${account.name} is not used, because its server does not belong to this cluster.`,
        next: "Check its URL. For a leaf node, check that it is connected and binds the user's account. Trying again.",
      });
    } else if (account === target) {
      terminal.explain({
        problem: 'Nothing can be changed, because the server does not say which account this user belongs to.',
        next: 'It needs nats-server 2.10 or newer, and the permission to publish to $SYS.REQ.USER.INFO.',
      });
    } else {
      terminal.explain({
        problem: `The account context ${account.name} is not used.`,
        next: 'It needs a user outside the system account, a main context with a system account user or --monitor, and nats-server 2.10 or newer.',
      });
    }
  }
}
