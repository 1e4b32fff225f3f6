import { createSecureContext } from 'node:tls';
import { lookup } from 'node:dns/promises';
import type { Clock } from '#domain/base/clock.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { isSystemUser } from '#engine/monitoring/system-user.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { onAbort } from '#transport/listeners.ts';
import type { LinkProblem, Transport } from '#transport/transport.ts';
import type { StartFailure } from '#service/failure.ts';
import type { NatsTarget } from '#service/nats/target.ts';
import type { TlsFiles } from '#service/nats/tls-files.ts';
import type { Terminal } from '#service/terminal.ts';
import { MonitoringTransport } from './monitoring-transport.ts';
import { explainUnread } from './port-fault.ts';
import { Ports, type PortsOptions, type Trouble } from './ports.ts';
import type { MonitorAddress } from './read-monitors.ts';

export interface MonitoringOptions {
  readonly target: NatsTarget;
  readonly monitors: readonly MonitorAddress[];
  readonly hasUser: boolean;
  /** These addresses have worked before, so one that is wrong now is only left out. */
  readonly wereReached: boolean;
  readonly connectNats: EngineDeps['connectTransport'];
  readonly terminal: Terminal;
  readonly resolve?: PortsOptions['resolve'];
}

const maxReplyBytes = 64 * 1024 * 1024;
/** Surveys in a row before a trouble is reported. A server that restarts opens its port before its routes. */
const surveysUntilReport = 5;

/** Gives a cluster's session the monitoring ports as its main transport, and reports on them in the terminal. */
export class Monitoring {
  /** For the session. Its own `credentials` object tells it from the same user's account connection. */
  readonly signIn: NatsTarget['signIn'];
  readonly #failures = new WeakMap<ConnectProblem, StartFailure>();
  /** For how many surveys each trouble has lasted. */
  #ages = new Map<string, number>();
  #wereReached: boolean;
  #hasSystemUser = false;
  #introduced = '';
  #ports: Ports | null = null;
  /** Trusts nothing until the files are read. */
  #tls: TlsFiles = { isNamed: false, secureContext: () => createSecureContext({ ca: [] }), certificate: null };

  constructor(private readonly options: MonitoringOptions) {
    const { signIn } = options.target;
    this.signIn = { ...signIn, credentials: { ...signIn.credentials } };
    this.#wereReached = options.wereReached;
  }

  readonly connect: EngineDeps['connectTransport'] = async (request, clock, signal) => {
    const { target, hasUser, connectNats, terminal } = this.options;
    const maxBytes = request.maxReplyBytes ?? maxReplyBytes;
    if (request.credentials !== this.signIn.credentials) return connectNats(request, clock, signal);
    if (!hasUser) return this.#open(null, maxBytes, clock, signal);
    const user = await connectNats({ ...request, ...target.signIn }, clock, signal);
    if (!user.ok || this.#hasSystemUser) return user;
    if (!(await isSystemUser(user.value, signal))) return this.#open(user.value, maxBytes, clock, signal);
    this.#hasSystemUser = true;
    terminal.say('--monitor is not needed and not used, because the servers report to this user directly.');
    return user;
  };

  /** `undefined`: the problem is not with a monitoring port. */
  explain(problem: ConnectProblem): StartFailure | undefined {
    return this.#failures.get(problem);
  }

  /** Also knows members whose port was not given. */
  isMember(serverId: string): boolean {
    return this.#ports?.isMember(serverId) ?? false;
  }

  async #open(
    user: Transport | null,
    maxBytes: number,
    clock: Clock,
    signal: AbortSignal,
  ): Promise<Result<Transport, LinkProblem>> {
    const { monitors: addresses, resolve = resolveAll, terminal } = this.options;
    const options = { addresses, resolve, user, clock, maxBytes, tls: () => this.#tls };
    this.#readTls();
    const ports = new Ports(options);
    const transport = new MonitoringTransport(ports, options);
    await ports.open().finally(onAbort(signal, () => transport.close()));
    const { troubles, usable } = ports;
    const mistake = troubles.find(({ isMistake }) => isMistake);
    if (usable.length === 0 || (mistake !== undefined && !this.#wereReached)) {
      transport.close();
      return err(this.#problemOf(mistake ?? troubles[0]));
    }
    this.#wereReached = true;
    this.#ports = ports;
    this.#introduce(ports, user);
    ports
      .follow(() => this.#report(ports.troubles, 1))
      .catch((error: unknown) => terminal.warn(`Internal error: ${String(error)}`));
    return ok(transport);
  }

  /** Once for the same servers, because a sign-in that fails later on is repeated every few seconds. */
  #introduce({ troubles, usable, unread }: Ports, user: Transport | null): void {
    const { terminal } = this.options;
    const names = usable.flatMap(({ server }) => server?.name ?? []).join(', ');
    if (names === this.#introduced) return;
    this.#introduced = names;
    terminal.say(`Reading the monitoring ports of ${names}.`);
    if (user === null)
      terminal.say('Without a user, Conclave is read-only. To make changes, add --server or --context.');
    this.#report(troubles, surveysUntilReport);
    if (unread.length > 0) terminal.explain(explainUnread(unread));
  }

  #report(troubles: readonly Trouble[], firstAge: number): void {
    this.#ages = new Map(troubles.map(({ problem }) => [problem, (this.#ages.get(problem) ?? firstAge - 1) + 1]));
    for (const { problem, next } of troubles)
      if (this.#ages.get(problem) === surveysUntilReport) this.options.terminal.explain({ problem, next });
    // The CA may have been replaced.
    if (troubles.some(({ isMistake }) => isMistake)) this.#readTls();
  }

  #readTls(): void {
    const access = this.options.target.read({ kind: 'anonymous' });
    if (access.ok) this.#tls = access.value.tls;
  }

  #problemOf(trouble: Trouble | undefined): LinkProblem {
    const problem = { code: 'unreachable', url: trouble?.url ?? null, detail: trouble?.problem ?? null } as const;
    if (trouble !== undefined) this.#failures.set(problem, { problem: trouble.problem, next: trouble.next });
    return problem;
  }
}

async function resolveAll(host: string): Promise<readonly string[]> {
  return (await lookup(host, { all: true })).map(({ address }) => address);
}
