import { withExpected } from './requests';
import type { Roster } from './roster';
import { runRound, type RoundDeps, type RoundResult, type RoundSpec } from './round';

/** Runs the polling rounds of a session. */
export class Rounds {
  constructor(
    private readonly deps: Omit<RoundDeps, 'onUnresponsive'>,
    private readonly roster: Roster,
  ) {}

  /** Polls all servers, and waits until the deadline for those that the spec names. */
  run(spec: RoundSpec): Promise<RoundResult> {
    return runRound(this.deps, spec);
  }

  /**
   * Polls all servers, and waits only for those that keep responding, so an unresponsive one does not hold up the
   * round.
   */
  ask(spec: Omit<RoundSpec, 'expected'>): Promise<RoundResult> {
    const onUnresponsive: RoundDeps['onUnresponsive'] = (listener) => this.roster.onUnresponsive(listener);
    return runRound({ ...this.deps, onUnresponsive }, withExpected(this.roster.responding(), spec));
  }
}
