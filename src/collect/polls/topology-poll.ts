import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { smallClusterSize, topologyPeriod } from '#domain/cluster/topology/period.ts';
import { costOfAll } from '#collect/rounds/budget.ts';
import { Cadence, type AfterPoll } from '#collect/rounds/cadence.ts';
import type { HeavyRequestQueue } from '#collect/rounds/heavy-request-queue.ts';
import { topologyRounds } from '#collect/rounds/requests.ts';
import type { RoundResult } from '#collect/rounds/round.ts';
import type { RoundPollDeps } from '#collect/rounds/rounds.ts';

/** How long links keep changing after a server joins or leaves (ms). */
const settling: DurationMs = 5000;
/** Polling period during that time (ms). */
const settlingPeriod: DurationMs = 1000;

export interface TopologyPollDeps extends RoundPollDeps {
  readonly lane: HeavyRequestQueue;
  readonly servers: () => number;
}

/** Polls the links between servers while they are on screen, and more often while servers join or leave. */
export class TopologyPoll {
  readonly cadence: Cadence;
  /** The user was not allowed to make the latest poll. */
  isDenied = false;
  readonly #deps: TopologyPollDeps;
  #unsettledUntil: LocalMs | null = null;
  #watched = false;

  constructor(deps: TopologyPollDeps) {
    this.#deps = deps;
    this.cadence = new Cadence(deps.clock, {
      budget: deps.budget,
      period: () => (this.#watched && deps.isVisible() ? this.#period() : null),
      run: () => this.#poll(),
      onError: deps.onError,
    });
  }

  /** Sets whether the topology is on screen. Returns true if it just appeared. */
  watch(watched: boolean): boolean {
    const begins = watched && !this.#watched;
    this.#watched = watched;
    return begins;
  }

  /** A server joined, left, stopped responding or came back. */
  membershipChanged(): void {
    this.#unsettledUntil = localMs(this.#deps.clock.now() + settling);
    this.cadence.kick();
  }

  /** Polls now, whether or not the topology is on screen. Resolves with `false` if a request was denied. */
  async once(): Promise<boolean> {
    const results = await this.#ask(3);
    this.#deps.budget.charge(costOfAll(this.#deps.budget, results));
    return !this.isDenied;
  }

  async #poll(): Promise<AfterPoll> {
    if (!this.#watched) return 'wait';
    return costOfAll(this.#deps.budget, await this.#ask(1));
  }

  /** With many servers the route replies are heavy, so these rounds queue with other heavy requests. */
  async #ask(priority: 1 | 3): Promise<readonly RoundResult[]> {
    const { lane, round, servers } = this.#deps;
    const results = await Promise.all(
      topologyRounds.map((spec) =>
        servers() > smallClusterSize ? lane.run(priority, () => round(spec)) : round(spec),
      ),
    );
    this.isDenied = results.some(({ failure }) => failure?.code === 'denied');
    return results;
  }

  #period(): DurationMs {
    const usual = topologyPeriod(this.#deps.servers());
    const isSettling = this.#unsettledUntil !== null && this.#deps.clock.now() < this.#unsettledUntil;
    return isSettling ? Math.min(settlingPeriod, usual) : usual;
  }
}
