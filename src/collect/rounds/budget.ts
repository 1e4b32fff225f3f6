import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { defaultPollLimits, type PollLimits } from '#domain/session/installation/poll-limits.ts';
import type { RoundResult } from './round.ts';

/** What a poll has cost: the time in which the whole budget pays for it. */
export type PollCost = DurationMs;

/** No poll gets more of the budget, so that there is room for what an operator opens next. */
const maxShare = 0.5;
/** Reads outside the schedule take at most this much away from it. */
const maxUnscheduled = 0.5;
/** They are averaged over about this long. */
const averagedOver: DurationMs = 30_000;

/**
 * One budget for the polls of a cluster. While it suffices, each runs as often as it wants. Otherwise the cheap ones
 * still do, and the expensive ones get equal shares of the rest.
 */
export class PollBudget {
  readonly #demands: (() => number)[] = [];
  #unscheduled = { cost: 0, at: 0 };

  constructor(
    private readonly clock: Pick<Clock, 'now'>,
    private readonly limits?: () => Pick<PollLimits, 'kibPerSecond' | 'timePercent'> | undefined,
  ) {}

  /** The largest share of the budget that one poll may take now. */
  get share(): number {
    const demands = this.#demands.map((demand) => demand()).sort((a, b) => a - b);
    let left = 1 - Math.min(maxUnscheduled, this.#recentCost() / averagedOver);
    for (const [index, demand] of demands.entries()) {
      const equal = left / (demands.length - index);
      if (demand > equal) return Math.min(equal, maxShare);
      left -= demand;
    }
    return maxShare;
  }

  /** Busy servers and a full link show as `workMs`. */
  costOf(bytes: number, workMs: DurationMs): PollCost {
    const { kibPerSecond, timePercent } = this.limits?.() ?? defaultPollLimits;
    return Math.max((bytes / 1024 / kibPerSecond) * 1000, (workMs * 100) / timePercent);
  }

  /** Adds a scheduled poll. `demand`: the share that it would take at the period that it wants. */
  include(demand: () => number): void {
    this.#demands.push(demand);
  }

  /** Counts a read that cannot wait, such as for an event or an action. */
  charge(cost: PollCost): void {
    this.#unscheduled = { cost: this.#recentCost() + cost, at: this.clock.now() };
  }

  #recentCost(): PollCost {
    const { cost, at } = this.#unscheduled;
    return cost * Math.exp(-Math.abs(this.clock.now() - at) / averagedOver);
  }
}

/** Of rounds that ran at the same time. */
export function costOfAll(budget: PollBudget, rounds: readonly Pick<RoundResult, 'bytes' | 'tookMs'>[]): PollCost {
  const bytes = rounds.reduce((sum, round) => sum + round.bytes, 0);
  return budget.costOf(bytes, Math.max(0, ...rounds.map(({ tookMs }) => tookMs)));
}
