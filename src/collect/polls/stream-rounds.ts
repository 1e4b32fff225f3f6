import type { AccountId, ServerName } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import type { AccountIndex } from '../access/account-index';
import type { HeavyRequestQueue, Priority } from '../rounds/heavy-request-queue';
import { maxReplicasPerRequest } from '../rounds/periods';
import { accountStreams, configuration, placement, summary } from '../rounds/requests';
import type { RoundResult, RoundSpec } from '../rounds/round';
import type { ShownStreams, StreamSource } from './stream-source';

export interface StreamRoundsDeps {
  readonly lane: HeavyRequestQueue;
  readonly index: Pick<AccountIndex, 'accounts' | 'replicaCount' | 'replicaCountOf' | 'expected' | 'isRead'>;
  /** Polls all responding servers. */
  readonly round: (spec: Omit<RoundSpec, 'expected'>) => Promise<RoundResult>;
  /** Whether the session has ended, in which case no more accounts are polled. */
  readonly ended: () => boolean;
}

/** A stream replica takes about 0.5 KB. Below this many, an account's reply does not count as heavy. */
const lightReplicaLimit = 150;
/**
 * Limit on consecutive heavy requests that ended in a disconnect. The server may have dropped us over the reply size.
 */
const maxInterrupted = 2;

/** Polls streams: all at once while there are few, otherwise account by account, one heavy request at a time. */
export class StreamRounds implements StreamSource {
  readonly #deps: StreamRoundsDeps;
  #broken = 0;

  constructor(deps: StreamRoundsDeps) {
    this.#deps = deps;
  }

  /** Whether a single request for all streams is small enough. */
  get fitsOneRequest(): boolean {
    return this.#broken < maxInterrupted && this.#deps.index.replicaCount() <= maxReplicasPerRequest;
  }

  get weight(): number {
    return this.#deps.index.replicaCount();
  }

  placement(): Promise<DurationMs> {
    return this.fitsOneRequest ? this.#all(1, placement()) : this.#each(2, this.#deps.index.accounts(), false);
  }

  async fresh(priority: Priority, account: AccountId): Promise<ReadonlySet<ServerName>> {
    return (await this.#account(priority, account, true, true)).answered;
  }

  async changed(accounts: ReadonlySet<AccountId> | null, shown: ShownStreams): Promise<boolean> {
    if (accounts !== null && (accounts.size <= 3 || !this.fitsOneRequest)) {
      for (const account of accounts) await this.#account(0, account, shown.accounts.has(account), true);
      return true;
    }
    if (!this.fitsOneRequest) return false;
    await this.#all(0, { ...placement(), urgent: true });
    return true;
  }

  async configuration(): Promise<DurationMs> {
    if (this.fitsOneRequest) return this.#all(3, configuration());
    const { tookMs } = await this.#deps.round(summary(true));
    return tookMs + (await this.#each(3, this.#deps.index.accounts(), true));
  }

  /** Polls the accounts that are on screen, with consumers and configuration. */
  async details({ accounts }: ShownStreams): Promise<DurationMs> {
    let took = 0;
    for (const account of accounts) took += (await this.#account(1, account, true)).tookMs;
    return took;
  }

  /** Polls new accounts: those that servers list but that have not been read yet. */
  async unread(): Promise<DurationMs> {
    const { index } = this.#deps;
    const fresh = index.accounts().filter(({ id }) => !index.isRead(id));
    return this.#each(1, fresh, false);
  }

  /** `full` adds consumers and configuration. `urgent` shows the result without batching. */
  async #account(
    priority: Priority,
    account: AccountId,
    full: boolean,
    urgent = false,
  ): Promise<Pick<RoundResult, 'answered' | 'tookMs'>> {
    if (this.#deps.ended()) return { answered: new Set(), tookMs: 0 };
    const ask = () => this.#deps.round({ ...accountStreams(account, full), urgent });
    const light = urgent && this.#deps.index.replicaCountOf(account) < lightReplicaLimit;
    return light ? ask() : this.#deps.lane.run(priority, ask);
  }

  /** Polls accounts in batches, each no larger than a request for all streams may be. */
  async #each(priority: Priority, accounts: readonly { readonly id: AccountId }[], full: boolean): Promise<DurationMs> {
    const { index, lane, round, ended } = this.#deps;
    let took = 0;
    for (const batch of batches(accounts, ({ id }) => index.expected(id))) {
      if (ended()) break;
      const ask = ({ id }: { readonly id: AccountId }) => round(accountStreams(id, full));
      const results = await lane.run(priority, () => Promise.all(batch.map(ask)));
      took += Math.max(...results.map(({ tookMs }) => tookMs));
    }
    return took;
  }

  async #all(priority: Priority, spec: Omit<RoundSpec, 'expected'>): Promise<DurationMs> {
    const result = await this.#deps.lane.run(priority, () => this.#deps.round(spec));
    this.#broken = result.failure?.code === 'interrupted' ? this.#broken + 1 : 0;
    return result.tookMs;
  }
}

/** Maximum concurrent requests, however small: every server responds to all of them. */
const batchLimit = 64;

/** Keeps the order. An item larger than a whole batch gets a batch of its own. */
function batches<T>(all: readonly T[], sizeOf: (one: T) => number): readonly (readonly T[])[] {
  const made: T[][] = [];
  let room = 0;
  for (const one of all) {
    const size = sizeOf(one);
    const last = made.at(-1);
    if (last === undefined || size > room || last.length === batchLimit) {
      made.push([one]);
      room = maxReplicasPerRequest - size;
    } else {
      last.push(one);
      room -= size;
    }
  }
  return made;
}
