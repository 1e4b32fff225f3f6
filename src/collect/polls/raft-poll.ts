import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { Cadence, type AfterPoll } from '#collect/rounds/cadence.ts';
import { raftGroup } from '#collect/rounds/requests.ts';
import type { RoundPollDeps } from '#collect/rounds/rounds.ts';

/** A Raft group whose log is on screen. */
export interface WatchedGroup {
  readonly account: AccountId;
  readonly group: string;
}

export interface RaftPollDeps extends RoundPollDeps {
  /** Called when the user is denied RAFTZ. The request is not repeated. */
  readonly onDenied: () => void;
}

const period: DurationMs = 2000;

/** Polls only the Raft logs that are on screen, with one light round each. */
export class RaftPoll {
  readonly cadence: Cadence;
  readonly #deps: RaftPollDeps;
  #groups: readonly WatchedGroup[] = [];
  #denied = false;

  constructor(deps: RaftPollDeps) {
    this.#deps = deps;
    const { clock, budget, onError } = deps;
    const wanted = () => this.#groups.length > 0 && !this.#denied && deps.isVisible();
    this.cadence = new Cadence(clock, {
      budget,
      period: () => (wanted() ? period : null),
      run: () => this.#poll(),
      onError,
    });
  }

  /** Sets the watched groups. Returns true if one was added. */
  watch(groups: readonly WatchedGroup[]): boolean {
    const added = groups.some(({ account, group }) => !this.#has(account, group));
    this.#groups = groups;
    return added;
  }

  #has(account: AccountId, group: string): boolean {
    return this.#groups.some((known) => known.account === account && known.group === group);
  }

  async #poll(): Promise<AfterPoll> {
    if (this.#denied) return 'wait';
    let cost = 0;
    for (const { account, group } of this.#groups) {
      const { failure, bytes, tookMs } = await this.#deps.round(raftGroup(account, group));
      cost += this.#deps.budget.costOf(bytes, tookMs);
      if (failure?.code !== 'denied') continue;
      this.#denied = true;
      this.#deps.onDenied();
      break;
    }
    return cost;
  }
}
