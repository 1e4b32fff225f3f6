import { consumerPlace, streamPlace, type AccountId, type ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { AccountIndex } from '#collect/access/account-index.ts';
import type { ConsumerLookups } from '#collect/api/consumer-lookups.ts';
import type { StreamProbes } from '#collect/api/stream-probes.ts';
import { batches } from '#collect/rounds/batches.ts';
import { costOfAll, type PollCost } from '#collect/rounds/budget.ts';
import type { Priority } from '#collect/rounds/heavy-request-queue.ts';
import { maxReplicasPerRequest } from '#collect/rounds/periods.ts';
import { accountStreams, configuration, placement, summary, type ReadDepth } from '#collect/rounds/requests.ts';
import type { RoundResult, RoundSpec } from '#collect/rounds/round.ts';
import { shared } from '#lib/serial.ts';
import { ListPace } from './list-pace.ts';
import { ReplySizes } from './reply-sizes.ts';
import type { FreshScope, ShownStreams, StreamSource } from './stream-source.ts';
import { WholeAccounts, type WholeAccountsDeps } from './whole-accounts.ts';

export interface StreamRoundsDeps extends WholeAccountsDeps {
  readonly index: AccountIndex;
  readonly lookups: Pick<ConsumerLookups, 'read' | 'poll'>;
  readonly onError: (error: unknown) => void;
  readonly probes: StreamProbes;
}

/** From this many stream replicas on, an account is read for a page only if one of its streams on screen changes. */
const probedFrom = 1000;
const maxProbes = 10;
/** How often the configurations of a large account are read while one of its streams is on screen. */
const shownConfigurationPeriod: DurationMs = 10_000;
/** Listing a consumer takes the servers about this many times as long as reporting it with its account. */
const listingFactor = 6;
const listPageSize = 256;
/** A longer list takes the meta leader too long, because it sorts all names again for each page. */
const maxListed = 40 * listPageSize;

/** A stream replica takes about 0.5 KB. Below this many, an account's reply does not count as heavy. */
const lightReplicaLimit = 150;
/**
 * Limit on consecutive heavy requests that ended in a disconnect. The server may have dropped us over the reply size.
 */
const maxInterrupted = 2;

/** Polls streams: all at once while there are few, otherwise account by account, one heavy request at a time. */
export class StreamRounds implements StreamSource {
  readonly #deps: StreamRoundsDeps;
  readonly #sizes: ReplySizes;
  readonly #whole: WholeAccounts;
  readonly #pace: ListPace;
  /** No server reports the replicas of one stream alone, so all who wait for the same account share a read. */
  readonly #urgentReads = new Map<string, () => Promise<ReadonlySet<ServerName>>>();
  #configuredAt = 0;
  #isPlaced = false;
  #broken = 0;

  constructor(deps: StreamRoundsDeps) {
    this.#deps = deps;
    this.#pace = new ListPace(deps.clock, deps.budget);
    this.#sizes = new ReplySizes(deps.index, deps.clock);
    this.#whole = new WholeAccounts(deps, this.#sizes);
  }

  /** Whether a single request for all streams is small enough. */
  get fitsOneRequest(): boolean {
    return this.#broken < maxInterrupted && this.#deps.index.replicaCount() <= maxReplicasPerRequest;
  }

  async placement(): Promise<PollCost> {
    const isFirst = !this.#isPlaced;
    this.#isPlaced = true;
    if (!this.fitsOneRequest) return this.#each(2, this.#accounts(), isFirst);
    return this.#costOf(await this.#all(1, { ...placement(), urgent: isFirst && 'whole' }));
  }

  async fresh(priority: Priority, scope: FreshScope): Promise<ReadonlySet<ServerName>> {
    const { budget, lookups } = this.#deps;
    const { account, consumer, consumersOf, withAllConsumers } = scope;
    const isSmall = this.#sizes.isSmall(account);
    if (!isSmall && (consumer !== undefined || withAllConsumers)) {
      const part = consumer === undefined ? consumersOf && { stream: consumersOf } : consumerPlace(consumer);
      const cost = part ? await lookups.read(part) : null;
      budget.charge(cost ?? (await this.#whole.read(priority, account)));
    }
    return this.#readNow(priority, account, this.#depthOf(account, true));
  }

  async changed(accounts: ReadonlySet<AccountId> | null, shown: ShownStreams): Promise<boolean> {
    const { budget } = this.#deps;
    if (accounts !== null && (accounts.size <= 3 || !this.fitsOneRequest)) {
      for (const account of accounts) {
        const depth = shown.accounts.has(account) ? this.#depthOf(account, true) : 'streams';
        await this.#readNow(0, account, depth);
      }
      return true;
    }
    if (!this.fitsOneRequest) return false;
    budget.charge(this.#costOf(await this.#all(0, { ...placement(), urgent: true })));
    return true;
  }

  async configuration(): Promise<PollCost> {
    const accounts = this.#accounts();
    if (this.fitsOneRequest && this.#whole.fitOneRequest(accounts)) {
      const result = await this.#all(3, configuration());
      this.#whole.note(accounts, result);
      return this.#costOf(result);
    }
    const listing = this.#costOf(await this.#deps.round(summary(true))) + (await this.unread());
    return listing + (await this.#whole.sweep(this.#accounts().filter((account) => this.#deps.index.isRead(account))));
  }

  async details(shown: ShownStreams): Promise<PollCost> {
    this.#deps.probes.keepOnly(shown.streams);
    const now = this.#deps.clock.now();
    const isConfigurationDue = Math.abs(now - this.#configuredAt) >= shownConfigurationPeriod;
    if (isConfigurationDue) this.#configuredAt = now;
    let cost = 0;
    for (const account of shown.accounts) {
      if (await this.#isAtRest(account, shown)) continue;
      cost += this.#costOf(await this.#account(1, account, this.#depthOf(account, isConfigurationDue)));
    }
    return cost;
  }

  async consumers({ accounts, consumers, whole }: ShownStreams): Promise<PollCost> {
    const { index, lookups, onError } = this.#deps;
    const wanted: AccountId[] = [];
    let cost = 0;
    for (const account of accounts) {
      if (this.#sizes.isSmall(account) || !index.isRead(account)) continue;
      let needsWhole = whole.has(account) || !this.#whole.isRead(account);
      for (const shown of consumers.filter(({ stream }) => streamPlace(stream).account === account)) {
        const own = this.#isWorthLookingUp(account, shown.count)
          ? await this.#pace.run(shown, () => lookups.poll(shown))
          : null;
        needsWhole ||= own === null;
        cost += own ?? 0;
      }
      if (needsWhole) wanted.push(account);
    }
    // It may take many seconds, in which the lookups go on.
    this.#whole.show(wanted).catch(onError);
    return cost;
  }

  /** Polls new accounts: those that servers list but that have not been read yet. */
  unread(): Promise<PollCost> {
    return this.#each(
      1,
      this.#accounts().filter((account) => !this.#deps.index.isRead(account)),
    );
  }

  #readNow(priority: Priority, account: AccountId, depth: ReadDepth): Promise<ReadonlySet<ServerName>> {
    const key = `${priority} ${depth} ${account}`;
    const read =
      this.#urgentReads.get(key) ??
      shared(async () => {
        const result = await this.#account(priority, account, depth, true);
        this.#deps.budget.charge(this.#costOf(result));
        return result.answered;
      });
    this.#urgentReads.set(key, read);
    return read();
  }

  async #isAtRest(account: AccountId, { streams, whole }: ShownStreams): Promise<boolean> {
    const { index, probes } = this.#deps;
    const own = streams.filter((stream) => streamPlace(stream).account === account);
    if (index.replicaCountOf(account) < probedFrom || whole.has(account) || own.length > maxProbes) return false;
    return (await Promise.all(own.map((stream) => probes.isAtRest(stream)))).every(Boolean);
  }

  #isWorthLookingUp(account: AccountId, count: number): boolean {
    const isOmitted = this.#sizes.routeOf(account) === 'omitted';
    const cheaperUpTo = isOmitted ? Infinity : this.#sizes.assetsOf(account) / listingFactor;
    return count <= Math.min(maxListed, Math.max(listPageSize, cheaperUpTo));
  }

  /** A stream's consumers count as loading until it has a configuration, so the first comes with them. */
  #depthOf(account: AccountId, withConfigurations: boolean): ReadDepth {
    if (this.#sizes.isSmall(account)) return 'consumers';
    return withConfigurations && this.#whole.isRead(account) ? 'configurations' : 'streams';
  }

  #accounts(): readonly AccountId[] {
    return this.#deps.index.accounts().map(({ id }) => id);
  }

  /** `urgent` shows the result without batching. */
  async #account(priority: Priority, account: AccountId, depth: ReadDepth, urgent = false): Promise<AccountResult> {
    const { index, lane, round, signal } = this.#deps;
    if (signal.aborted) return { answered: new Set(), bytes: 0, tookMs: 0 };
    const spec = accountStreams(account, depth);
    return urgent && index.replicaCountOf(account) < lightReplicaLimit
      ? round({ ...spec, urgent })
      : lane.run(priority, () => round({ ...spec, urgent: urgent && 'whole' }));
  }

  /** Polls accounts in batches, each no larger than a request for all streams may be. */
  async #each(priority: Priority, accounts: readonly AccountId[], isAwaited = false): Promise<PollCost> {
    const { index, lane, round, budget, signal } = this.#deps;
    let cost = 0;
    for (const batch of batches(accounts, maxReplicasPerRequest, (account) => index.expected(account))) {
      if (signal.aborted) break;
      const ask = (account: AccountId) =>
        round({ ...accountStreams(account), urgent: isAwaited && account === accounts.at(-1) && 'whole' });
      cost += costOfAll(budget, await lane.run(priority, () => Promise.all(batch.map(ask))));
    }
    return cost;
  }

  async #all(priority: Priority, spec: Omit<RoundSpec, 'expected'>): Promise<RoundResult> {
    const result = await this.#deps.lane.run(priority, () => this.#deps.round(spec));
    this.#broken = result.failure?.code === 'interrupted' ? this.#broken + 1 : 0;
    return result;
  }

  #costOf({ bytes, tookMs }: AccountResult): PollCost {
    return this.#deps.budget.costOf(bytes, tookMs);
  }
}

type AccountResult = Pick<RoundResult, 'answered' | 'bytes' | 'tookMs'>;
