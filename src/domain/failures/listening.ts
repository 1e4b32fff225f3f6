import type { AccountId } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';

/** A time in which failures may have gone unnoticed. `from: null`: all time before. `to: null`: it has not ended. */
export interface ListeningGap {
  readonly from: LocalMs | null;
  readonly to: LocalMs | null;
}

/** Of each account, the latest are kept. */
const maxGaps = 20;

const neverListened: readonly ListeningGap[] = [{ from: null, to: null }];

/** When Conclave was not listening to each account's advisories about failed messages. */
export class ListeningRecord {
  /** Oldest first. Another map after each change. */
  gaps: ReadonlyMap<AccountId, readonly ListeningGap[]> = new Map();
  readonly #latest = new Map<AccountId, { readonly way: unknown; readonly at: LocalMs }>();

  /** From when on no advisory can have been missed. `null`: they do not arrive now. */
  since(account: AccountId): LocalMs | null {
    return this.gaps.get(account)?.at(-1)?.to ?? null;
  }

  /**
   * Call with every model. A way is whatever identifies the connection that brings an account's advisories, so that
   * another way means an interruption. `null`: none brings them now. `missing`: the one that seemed to never did.
   */
  see(ways: Iterable<readonly [AccountId, object | 'missing' | null]>, now: LocalMs): void {
    let changed: Map<AccountId, readonly ListeningGap[]> | null = null;
    for (const [account, way] of ways) {
      const latest = this.#latest.get(account);
      this.#latest.set(account, { way, at: now });
      if (way === latest?.way) continue;
      const gaps = this.gaps.get(account) ?? neverListened;
      const isResumed = gaps.at(-1)?.to === null || way === 'missing';
      const from = isResumed ? (gaps.at(-1)?.from ?? null) : (latest?.at ?? now);
      const to = way === null || way === 'missing' ? null : now;
      changed ??= new Map(this.gaps);
      changed.set(account, [...(isResumed ? gaps.slice(0, -1) : gaps), { from, to }].slice(-maxGaps));
    }
    this.gaps = changed ?? this.gaps;
  }

  /** Puts the gaps of an earlier run of the service first. The time since that run stopped is one more. */
  restore(earlier: Iterable<readonly [AccountId, readonly ListeningGap[]]>, stoppedAt: LocalMs): void {
    const all = new Map(this.gaps);
    for (const [account, gaps] of earlier) {
      const [first, ...later] = this.gaps.get(account) ?? neverListened;
      const last = gaps.at(-1);
      const from = last?.to === null ? last.from : stoppedAt;
      const ended = gaps.filter(({ to }) => to !== null);
      all.set(account, [...ended, { from, to: first?.to ?? null }, ...later].slice(-maxGaps));
    }
    this.gaps = all;
  }

  /** The gaps that have ended, of one account or of any, with those that overlap joined. The latest comes first. */
  endedGaps(only: AccountId | null): readonly { readonly from: LocalMs; readonly to: LocalMs }[] {
    const all = only === null ? [...this.gaps.values()].flat() : (this.gaps.get(only) ?? []);
    const ended = all.flatMap(({ from, to }) => (from === null || to === null ? [] : [{ from, to }]));
    const joined: { from: LocalMs; to: LocalMs }[] = [];
    for (const gap of ended.sort((a, b) => a.from - b.from)) {
      const last = joined.at(-1);
      if (last && gap.from <= last.to) last.to = localMs(Math.max(last.to, gap.to));
      else joined.push(gap);
    }
    return joined.reverse().slice(0, maxGaps);
  }

  /** When Conclave first listened to the account, or to any. `null`: never, or before the gaps that are kept. */
  firstListened(only: AccountId | null): LocalMs | null {
    const all = only === null ? [...this.gaps.values()] : [this.gaps.get(only) ?? []];
    const times = all.flatMap(([first]) => (first?.from === null && first.to !== null ? [first.to] : []));
    return times.length === 0 ? null : times.reduce((a, b) => (b < a ? b : a));
  }
}
