import type { Clock } from '../domain/base/clock';
import { localMs, type DurationMs, type LocalMs } from '../domain/base/time';
import { smallClusterSize, topologyPeriod } from '../domain/cluster/topology/period';
import { Cadence, type AfterPoll } from './cadence';
import type { HeavyRequestQueue } from './heavy-request-queue';
import { topologyRounds } from './requests';
import type { RoundResult, RoundSpec } from './round';

/** How long links keep changing after a server joins or leaves (ms). */
const settling: DurationMs = 5000;
/** Polling period during that time (ms). */
const settlingPeriod: DurationMs = 1000;

export interface TopologyPollDeps {
  readonly clock: Clock;
  readonly lane: HeavyRequestQueue;
  readonly servers: () => number;
  readonly isVisible: () => boolean;
  /** Polls all responding servers. */
  readonly round: (spec: Omit<RoundSpec, 'expected'>) => Promise<RoundResult>;
  readonly onError: (error: unknown) => void;
}

/** Polls the links between servers: only while they are on screen, and more often while servers join or leave. */
export class TopologyPoll {
  readonly cadence: Cadence;
  readonly #deps: TopologyPollDeps;
  #unsettledUntil: LocalMs | null = null;
  #watched = false;

  constructor(deps: TopologyPollDeps) {
    this.#deps = deps;
    this.cadence = new Cadence(deps.clock, {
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

  /** With many servers the route replies are heavy, so these rounds queue with other heavy requests. */
  async #poll(): Promise<AfterPoll> {
    const { lane, round, servers } = this.#deps;
    if (!this.#watched) return 'wait';
    const results = await Promise.all(
      topologyRounds.map((spec) => (servers() > smallClusterSize ? lane.run(1, () => round(spec)) : round(spec))),
    );
    return Math.max(...results.map(({ tookMs }) => tookMs));
  }

  #period(): DurationMs {
    const usual = topologyPeriod(this.#deps.servers());
    const isSettling = this.#unsettledUntil !== null && this.#deps.clock.now() < this.#unsettledUntil;
    return isSettling ? Math.min(settlingPeriod, usual) : usual;
  }
}
