import type { Clock } from '#domain/base/clock.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { AfterPoll } from '#collect/rounds/cadence.ts';
import { periods, rejoiningMs } from '#collect/rounds/periods.ts';
import { liveness, statsz } from '#collect/rounds/requests.ts';
import type { Roster } from '#collect/rounds/roster.ts';
import type { RoundResult } from '#collect/rounds/round.ts';
import type { Rounds } from '#collect/rounds/rounds.ts';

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

interface LivenessRound {
  readonly startedAt: LocalMs;
  /** The servers that have not replied to it so far. */
  readonly waiting: Set<ServerName>;
}

/** Polls which servers respond, using the lightest request that all of them support. */
export class LivenessPoll {
  readonly #deps: LivenessPollDeps;
  #byStatsz = false;
  #running: Promise<AfterPoll> | null = null;
  /** The last round that was not interrupted. */
  #last: LivenessRound | null = null;
  readonly #awaitingPause: (() => void)[] = [];
  #returnedAt = Number.NEGATIVE_INFINITY;

  constructor(deps: LivenessPollDeps) {
    this.#deps = deps;
  }

  /** A server came back a short while ago, and may not have rejoined its groups yet. */
  get hasJustReturned(): boolean {
    return this.#deps.clock.now() - this.#returnedAt < rejoiningMs;
  }

  /** Joins the round that is under way, if there is one. */
  run(): Promise<AfterPoll> {
    this.#running ??= this.#poll().finally(() => {
      this.#running = null;
      for (const resume of this.#awaitingPause.splice(0)) resume();
    });
    return this.#running;
  }

  /** Resolves when a round has just ended. A request that occupies a server then has the most time before the next. */
  pause(): Promise<void> {
    return new Promise((resolve) => this.#awaitingPause.push(resolve));
  }

  async #poll(): Promise<AfterPoll> {
    const { clock, roster, rounds, isVisible, onChange, onJoining, onRound } = this.#deps;
    const byStatsz = this.#byStatsz || roster.hasOld();
    const spec = { ...liveness(byStatsz), expected: roster.known() };
    const round = { startedAt: clock.now(), waiting: new Set(spec.expected) };
    const result = await rounds.run({
      ...spec,
      deadlineMs: spec.deadlineMs + this.#headStart(),
      onReply: (server, tookMs) => this.#replied(round, server, tookMs),
    });
    if (!byStatsz && (result.failure?.code === 'noResponders' || result.failure?.code === 'denied')) {
      this.#byStatsz = true;
      return 'again';
    }
    if (!result.interrupted) {
      this.#last = round;
      if (roster.missed([...round.waiting])) onChange();
      if (roster.isJoining()) onJoining();
      if (isVisible() && roster.lacksLoad(clock.now())) void rounds.ask(statsz());
    }
    return onRound(result);
  }

  /** A round ahead of its time, as after "Refresh", must not turn a late server into a dead one any sooner. */
  #headStart(): DurationMs {
    const { clock, roster } = this.#deps;
    const last = this.#last;
    if (last === null || ![...roster.responding()].some((server) => last.waiting.has(server))) return 0;
    return Math.max(0, periods.liveness - Math.abs(clock.now() - last.startedAt));
  }

  #replied(round: LivenessRound, server: ServerName, tookMs: DurationMs): void {
    const { clock, roster, onChange } = this.#deps;
    round.waiting.delete(server);
    // A late server replies to the earlier round first. This one never got it, and may have restarted.
    const hasSkipped = this.#last !== null && this.#last.startedAt < round.startedAt && this.#last.waiting.has(server);
    if (!roster.replied(server, tookMs) && !hasSkipped) return;
    this.#returnedAt = clock.now();
    onChange();
  }
}
