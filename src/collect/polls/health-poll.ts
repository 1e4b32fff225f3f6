import type { DurationMs } from '#domain/base/time.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { PollCost } from '#collect/rounds/budget.ts';
import { Cadence, type AfterPoll } from '#collect/rounds/cadence.ts';
import type { HeavyRequestQueue } from '#collect/rounds/heavy-request-queue.ts';
import { backgroundPeriod, periods } from '#collect/rounds/periods.ts';
import { health } from '#collect/rounds/requests.ts';
import type { Roster } from '#collect/rounds/roster.ts';
import type { RoundPollDeps } from '#collect/rounds/rounds.ts';
import type { LivenessPoll } from './liveness-poll.ts';

/** A server checks each of its consumers. If that takes longer, it could make the server late. */
const slowCheck: DurationMs = 300;

export interface HealthPollDeps extends RoundPollDeps {
  readonly lane: HeavyRequestQueue;
  readonly roster: Pick<Roster, 'allHave' | 'responding'>;
  readonly pause: LivenessPoll['pause'];
  /** Called when the user is denied HEALTHZ. The request is not repeated. */
  readonly onDenied: () => void;
}

/** Polls server health: rarely while all servers are healthy, more often until the unhealthy ones recover. */
export class HealthPoll {
  readonly cadence: Cadence;
  readonly #deps: HealthPollDeps;
  /** All servers have responded, and none reported being unhealthy. */
  #isWell = false;
  #isDenied = false;
  #isSlow = false;

  constructor(deps: HealthPollDeps) {
    this.#deps = deps;
    const { clock, budget, onError, isVisible } = deps;
    const period = (cost: PollCost) =>
      backgroundPeriod(cost, this.#isWell ? periods.health : periods.healthWhileUnwell);
    this.cadence = new Cadence(clock, {
      budget,
      period: (cost) => (isVisible() && !this.#isDenied ? period(cost) : null),
      run: () => this.#poll(),
      onError,
    });
  }

  observe(observation: Observation): void {
    if (observation.kind === 'health' && observation.reply.status !== 'ok') this.#isWell = false;
  }

  async #poll(): Promise<AfterPoll> {
    const { lane, roster, round, budget, pause, isVisible, onDenied } = this.#deps;
    this.#isWell = roster.allHave('healthPolls');
    if (!this.#isWell || this.#isDenied || !isVisible()) return 'wait';
    if (this.#isSlow) await pause();
    const { answered, failure, bytes, tookMs } = await lane.run(3, () => round(health()));
    // If none responds in time, the check is too expensive to repeat soon.
    if (answered.size > 0 && [...roster.responding()].some((name) => !answered.has(name))) this.#isWell = false;
    if (failure?.code === 'denied') {
      this.#isDenied = true;
      onDenied();
    }
    this.#isSlow = tookMs > slowCheck;
    return budget.costOf(bytes, tookMs);
  }
}
