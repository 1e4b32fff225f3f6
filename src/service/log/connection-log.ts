import type { LocalMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import type { StartFailure } from '#service/failure.ts';
import type { Terminal } from '#service/terminal.ts';

const facts = { event: 'connection' } as const;

/** Logs what becomes of a connection after its sign-in. */
export class ConnectionLog {
  #server: string | null = null;
  #outage: { readonly since: LocalMs; readonly causes: Set<ConnectProblem['code']> } | null = null;

  constructor(
    private readonly terminal: Terminal,
    private readonly explain: (problem: ConnectProblem) => StartFailure,
  ) {}

  observe({ identity, link, connectedTo, problem }: EngineStatus, now: LocalMs): void {
    if (identity === null) return;
    if (link === 'live') this.#whileLive(connectedTo ?? 'the cluster', now);
    else if (link !== 'stale') this.#whileLost(problem, now);
  }

  #whileLive(server: string, now: LocalMs): void {
    if (this.#outage !== null)
      this.terminal.say(`Reconnected to ${server} after ${Math.round((now - this.#outage.since) / 1000)} s.`, facts);
    else if (server !== (this.#server ?? server)) this.terminal.say(`Reconnected to ${server}.`, facts);
    this.#server = server;
    this.#outage = null;
  }

  #whileLost(problem: ConnectProblem | null, now: LocalMs): void {
    if (this.#outage === null) this.terminal.warn(`Lost the connection to ${this.#server ?? 'the cluster'}.`, facts);
    const { causes } = (this.#outage ??= { since: now, causes: new Set() });
    if (problem === null || causes.has(problem.code)) return;
    causes.add(problem.code);
    this.terminal.explain(this.explain(problem), facts);
  }
}
