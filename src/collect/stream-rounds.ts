import type { AccountId } from '../domain/base/ids';
import type { DurationMs } from '../domain/base/time';
import type { AccountIndex } from './account-index';
import type { HeavyRequestQueue, Priority } from './heavy-request-queue';
import { maxReplicasPerRequest } from './periods';
import { accountStreams, configuration, placement, summary } from './requests';
import type { RoundResult, RoundSpec } from './round';

export interface StreamRoundsDeps {
  readonly lane: HeavyRequestQueue;
  readonly index: Pick<AccountIndex, 'accounts' | 'replicaCount' | 'replicaCountOf' | 'expected' | 'isRead'>;
  /** Asks everybody who answers. */
  readonly round: (spec: Omit<RoundSpec, 'expected'>) => Promise<RoundResult>;
  /** The session has ended: no further account is asked. */
  readonly ended: () => boolean;
}

/** A copy of a stream takes some 0.5 KB: below so many, an account's reply is no heavy one. */
const lightReplicaLimit = 150;
/** Heavy requests in a row that ended with the connection: the server may have cut us off for the size of the reply. */
const maxInterrupted = 2;

/** Asks for streams: all at once while they are few, else account by account, one heavy request at a time. */
export class StreamRounds {
  readonly #deps: StreamRoundsDeps;
  #broken = 0;

  constructor(deps: StreamRoundsDeps) {
    this.#deps = deps;
  }

  /** Whether one request for all streams is small enough. */
  get fitsOneRequest(): boolean {
    return this.#broken < maxInterrupted && this.#deps.index.replicaCount() <= maxReplicasPerRequest;
  }

  /** Like the others resolves with how long the cluster worked on it (ms). */
  placement(): Promise<DurationMs> {
    return this.fitsOneRequest ? this.#all(1, placement()) : this.#each(2, this.#deps.index.accounts(), false);
  }

  /** All at once if that is small enough. Returns false where it is not: the turn of the polls has to do. */
  async everything(): Promise<boolean> {
    if (!this.fitsOneRequest) return false;
    await this.#all(0, { ...placement(), urgent: true });
    return true;
  }

  async configuration(): Promise<DurationMs> {
    if (this.fitsOneRequest) return this.#all(3, configuration());
    const { tookMs } = await this.#deps.round(summary(true));
    return tookMs + (await this.#each(3, this.#deps.index.accounts(), true));
  }

  /** Accounts that somebody looks at, with consumers and configuration. */
  async details(accounts: Iterable<AccountId>): Promise<DurationMs> {
    let took = 0;
    for (const account of accounts) took += (await this.account(1, account, true)).tookMs;
    return took;
  }

  /** Accounts that servers list and nobody has asked for: new ones. */
  async unread(): Promise<DurationMs> {
    const { index } = this.#deps;
    const fresh = index.accounts().filter(({ id }) => !index.isRead(id));
    return this.#each(1, fresh, false);
  }

  /** `full`: with consumers and configuration. `urgent`: it goes on screen without waiting for more. */
  async account(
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

  /** So many accounts at a time as together are no larger than a request for all streams may be. */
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

/** Requests at a time, however little each brings: every server answers all of them. */
const batchLimit = 64;

/** In order; what is larger than a whole batch makes one of its own. */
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
