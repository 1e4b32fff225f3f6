import { keepIdentity } from '#domain/base/equality.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { shortestPeriods, type PollPeriods } from '#domain/replies/observation.ts';
import type { AccountAccessProbe } from '#collect/access/account-access-probe.ts';
import type { AccountIndex } from '#collect/access/account-index.ts';
import { apiCost } from '#collect/api/api-cost.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import { costOfAll } from '#collect/rounds/budget.ts';
import type { AfterPoll } from '#collect/rounds/cadence.ts';
import { summary } from '#collect/rounds/requests.ts';
import type { Roster } from '#collect/rounds/roster.ts';
import type { RoundPollDeps } from '#collect/rounds/rounds.ts';
import { hasOtherConsumers, nothingShown, type ShownStreams, type StreamSource } from './stream-source.ts';
import { createTiers, periodsOf, type TierFacts, type Tiers } from './tiers.ts';
import { UnreadConfigurations } from './unread-configurations.ts';

export interface ScheduleDeps extends RoundPollDeps, Pick<TierFacts, 'needsPlacement'> {
  readonly take: Ingest;
  readonly streams: StreamSource;
  readonly index: AccountIndex;
  readonly access: AccountAccessProbe;
  readonly roster: Pick<Roster, 'hasUnresponsivePeer'>;
  /** The streams come from an account's API. */
  readonly isListed: boolean;
  /** Set if something besides the budget holds the polls back. */
  readonly leastPeriods: () => PollPeriods | null;
  readonly liveness: () => Promise<AfterPoll>;
}

/** What each scheduled poll reads, and which follows from another or from what is on screen. */
export class Schedule {
  readonly tiers: Tiers;
  readonly unreadConfigurations: UnreadConfigurations;
  shown = nothingShown;
  /** The streams have been polled once. */
  isPlaced = false;
  #hasConsumerList = false;
  #periods = shortestPeriods;
  #streamTotal = 0;

  constructor(private readonly deps: ScheduleDeps) {
    const { clock, streams, roster, access, liveness, onError } = deps;
    this.unreadConfigurations = new UnreadConfigurations(clock, (account) => streams.fresh(1, { account }), onError);
    this.tiers = createTiers(
      {
        ...deps,
        hasDetails: () => this.shown.accounts.size > 0,
        hasConsumerList: () => this.#hasConsumerList,
        hasUnresponsivePeer: () => roster.hasUnresponsivePeer(),
        isAccessOpen: () => access.isOpen,
      },
      {
        liveness,
        summary: () => this.#summary(),
        placement: () => this.placement(),
        configuration: () => this.#configuration(),
        details: () => streams.details(this.shown),
        consumers: () => streams.consumers(this.shown),
        names: () => this.#names(),
      },
    );
  }

  /** If `mayPoll`, what is new on screen is read at once. */
  show(shown: ShownStreams, mayPoll: boolean): void {
    const before = this.shown;
    this.shown = shown;
    if (!mayPoll) return;
    const hasOtherAccounts = [...shown.accounts].some((account) => !before.accounts.has(account));
    if (hasOtherAccounts) this.tiers.details.kick();
    if (hasOtherAccounts || hasOtherConsumers(shown, before)) this.tiers.consumers.kick();
  }

  showConsumerList(isShown: boolean): void {
    const isOpened = isShown && !this.#hasConsumerList;
    this.#hasConsumerList = isShown;
    if (isOpened && this.isPlaced) this.tiers.configuration.hasten();
  }

  async #summary(): Promise<AfterPoll> {
    const before = this.#streamTotal;
    const rounds = [await this.deps.round(summary())];
    this.#streamTotal = this.deps.index.replicaCount();
    // New streams may belong to an account that is not known yet.
    if (!this.deps.streams.fitsOneRequest && before !== 0 && before !== this.#streamTotal) {
      rounds.push(await this.deps.round(summary(true)));
      this.deps.budget.charge(await this.deps.streams.unread());
    }
    return costOfAll(this.deps.budget, rounds);
  }

  async placement(): Promise<AfterPoll> {
    const cost = await this.deps.streams.placement();
    // Placement comes first because the configuration is ten times as large.
    const isFirst = !this.isPlaced;
    this.isPlaced = true;
    if (isFirst) [this.tiers.configuration, this.tiers.names].forEach((tier) => tier.kick());
    return cost;
  }

  async #configuration(): Promise<AfterPoll> {
    const cost = await this.deps.streams.configuration();
    this.unreadConfigurations.asked();
    return cost;
  }

  async #names(): Promise<AfterPoll> {
    if (this.deps.isListed) return 'wait';
    await this.deps.access.probe(this.deps.index.accounts(), true);
    return apiCost(this.deps.budget, await this.deps.access.names());
  }

  async refreshStreams(accounts: ReadonlySet<AccountId> | null): Promise<void> {
    if (!(await this.deps.streams.changed(accounts, this.shown))) this.tiers.placement.kick();
  }

  /** Puts the periods into the model, if they have changed. */
  tellPeriods(): void {
    const periods = keepIdentity(this.#periods, periodsOf(this.tiers, this.deps.leastPeriods() ?? shortestPeriods));
    if (periods !== this.#periods) this.deps.take({ kind: 'periods', at: this.deps.clock.now(), periods }, false);
    this.#periods = periods;
  }
}
