import type { Version } from '../../domain/base/version';
import type { Observation } from '../../domain/replies/observation';
import { Cadence, type AfterPoll } from '../rounds/cadence';
import type { HeavyRequestQueue } from '../rounds/heavy-request-queue';
import { periods } from '../rounds/periods';
import { health } from '../rounds/requests';
import type { Roster } from '../rounds/roster';
import type { RoundPollDeps } from '../rounds/rounds';

/** HEALTHZ is only polled if every server has the fix from this version. */
const minHealthzVersion: Version = { major: 2, minor: 11, patch: 6, pre: '' };

export interface HealthPollDeps extends RoundPollDeps {
  readonly lane: HeavyRequestQueue;
  readonly roster: Pick<Roster, 'allAtLeast'>;
  /** Called when the user is denied HEALTHZ. The request is not repeated. */
  readonly onDenied: () => void;
}

/** Polls server health: rarely while all servers are healthy, more often until the unhealthy ones recover. */
export class HealthPoll {
  readonly cadence: Cadence;
  readonly #deps: HealthPollDeps;
  /** All servers were polled and none reported being unhealthy. */
  #isWell = false;
  #isDenied = false;

  constructor(deps: HealthPollDeps) {
    this.#deps = deps;
    const { clock, onError, isVisible } = deps;
    const period = () => (this.#isWell ? periods.health : periods.healthWhileUnwell);
    this.cadence = new Cadence(clock, {
      period: () => (isVisible() && !this.#isDenied ? period() : null),
      run: () => this.#poll(),
      onError,
    });
  }

  observe(observation: Observation): void {
    if (observation.kind === 'health' && observation.reply.status !== 'ok') this.#isWell = false;
  }

  async #poll(): Promise<AfterPoll> {
    const { lane, roster, round, isVisible, onDenied } = this.#deps;
    this.#isWell = roster.allAtLeast(minHealthzVersion);
    if (!this.#isWell || this.#isDenied || !isVisible()) return 'wait';
    const { failure, tookMs } = await lane.run(3, () => round(health()));
    if (failure?.code === 'denied') {
      this.#isDenied = true;
      onDenied();
    }
    return tookMs;
  }
}
