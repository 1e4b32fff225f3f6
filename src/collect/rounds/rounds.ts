import type { Clock } from '#domain/base/clock.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { PollBudget } from './budget.ts';
import type { Roster } from './roster.ts';
import { runRound, type RoundDeps, type RoundResult, type RoundSpec } from './round.ts';

/** What the polls that schedule their own rounds share. */
export interface RoundPollDeps {
  readonly clock: Clock;
  readonly budget: PollBudget;
  readonly isVisible: () => boolean;
  readonly round: Rounds['ask'];
  readonly onError: (error: unknown) => void;
}

/** The result of a round that this user has no request for, and that is therefore not sent. */
const unavailable: RoundResult = {
  answered: new Set(),
  replies: 0,
  tookMs: 0,
  bytes: 0,
  isCutOff: false,
  failure: { code: 'denied', operation: 'publish' },
  interrupted: true,
};

/** Runs the polling rounds of a session. */
export class Rounds {
  constructor(
    private readonly deps: Omit<RoundDeps, 'onUnresponsive' | 'allowanceOf'>,
    private readonly roster: Roster,
    /** Replaces a round with the one that this user can make. */
    private readonly narrow: (spec: RoundSpec) => RoundSpec | null = (spec) => spec,
  ) {}

  /** Polls all servers, and waits until the deadline for those that the spec names. */
  run(spec: RoundSpec): Promise<RoundResult> {
    return this.#run(this.deps, spec);
  }

  /**
   * Polls all servers, and waits only for those that keep responding, so an unresponsive one does not hold up the
   * round.
   */
  ask(spec: Omit<RoundSpec, 'expected'>, transport = this.deps.transport): Promise<RoundResult> {
    const { onUnresponsive } = this.roster;
    return this.#run({ ...this.deps, transport, onUnresponsive }, { ...spec, expected: this.roster.responding() });
  }

  #run(deps: Omit<RoundDeps, 'allowanceOf'>, spec: RoundSpec): Promise<RoundResult> {
    const narrowed = this.narrow(spec);
    if (narrowed === null) return Promise.resolve(unavailable);
    const allowanceOf = (server: ServerName) => this.roster.allowanceOf(server, spec.request === 'liveness');
    return runRound({ ...deps, allowanceOf }, narrowed);
  }
}
