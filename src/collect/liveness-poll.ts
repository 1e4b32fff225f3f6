import type { Clock } from '../domain/base/clock';
import type { AfterPoll } from './cadence';
import { rejoiningMs } from './periods';
import { liveness, statsz, withExpected } from './requests';
import type { Roster } from './roster';
import type { RoundResult } from './round';
import type { Rounds } from './rounds';

export interface LivenessPollDeps {
  readonly clock: Clock;
  readonly roster: Roster;
  readonly rounds: Rounds;
  readonly isVisible: () => boolean;
  /** Servers stopped responding or came back. */
  readonly onChange: () => void;
  /** A new server may be about to join a meta group. */
  readonly onJoining: () => void;
  readonly onRound: (result: RoundResult) => AfterPoll;
}

/** Polls which servers respond, using the lightest request that all of them support. */
export class LivenessPoll {
  readonly #deps: LivenessPollDeps;
  #byStatsz = false;
  #returnedAt = Number.NEGATIVE_INFINITY;

  constructor(deps: LivenessPollDeps) {
    this.#deps = deps;
  }

  /** A server came back a short while ago, and may not have rejoined its groups yet. */
  get hasJustReturned(): boolean {
    return this.#deps.clock.now() - this.#returnedAt < rejoiningMs;
  }

  async run(): Promise<AfterPoll> {
    const { clock, roster, rounds, isVisible, onChange, onJoining, onRound } = this.#deps;
    const byStatsz = this.#byStatsz || roster.hasOld();
    const result = await rounds.run(withExpected(roster.known(), liveness(byStatsz)));
    if (!byStatsz && (result.failure?.code === 'noResponders' || result.failure?.code === 'denied')) {
      this.#byStatsz = true;
      return 'again';
    }
    if (!result.interrupted) {
      const { missing, returned } = roster.liveness(result.answered);
      if (returned.length > 0) this.#returnedAt = clock.now();
      if (missing.length + returned.length > 0) onChange();
      if (roster.isJoining()) onJoining();
      if (isVisible() && roster.lacksLoad(clock.now())) void rounds.ask(statsz());
    }
    return onRound(result);
  }
}
