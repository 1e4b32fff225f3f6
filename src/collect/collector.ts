import type { Clock } from '#domain/base/clock.ts';
import type { AccountId, DomainName, ServerName } from '#domain/base/ids.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ConnectionState, Observation } from '#domain/replies/observation.ts';
import type { NamedAccount } from '#domain/session/access/account-prefix.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import type { PollLimits } from '#domain/session/installation/poll-limits.ts';
import type { Result } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import { AccountAccessProbe, type ApiRoute } from './access/account-access-probe.ts';
import { AccountIndex } from './access/account-index.ts';
import { greetCluster } from './access/greeting.ts';
import type { DiscoveryProblem } from './access/identity.ts';
import type { Tenancy } from './access/tenancy.ts';
import { protocolPings } from './api/account-pings.ts';
import { ApiPolls } from './api/api-polls.ts';
import { ConsumerLookups, holderOf } from './api/consumer-lookups.ts';
import { EchoGuard } from './api/echo-guard.ts';
import { StreamProbes } from './api/stream-probes.ts';
import { ConnectionMonitor } from './connection-monitor.ts';
import { createIngest, UndecodableTally, type Ingest, type ObservationSink } from './intake/ingest.ts';
import type { IntakeRecording } from './intake/recording.ts';
import { HealthPoll } from './polls/health-poll.ts';
import { LivenessPoll } from './polls/liveness-poll.ts';
import { RaftPoll, type WatchedGroup } from './polls/raft-poll.ts';
import { Schedule } from './polls/schedule.ts';
import { StreamRounds } from './polls/stream-rounds.ts';
import type { FreshScope, ShownStreams, StreamSource } from './polls/stream-source.ts';
import { TargetedRefresh } from './polls/targeted-refresh.ts';
import type { Tiers } from './polls/tiers.ts';
import { TopologyPoll } from './polls/topology-poll.ts';
import type { UnreadStream } from './polls/unread-configurations.ts';
import { PollBudget } from './rounds/budget.ts';
import type { Cadence } from './rounds/cadence.ts';
import { HeavyRequestQueue } from './rounds/heavy-request-queue.ts';
import { statsz, summary } from './rounds/requests.ts';
import { Roster } from './rounds/roster.ts';
import type { RoundResult } from './rounds/round.ts';
import { Rounds } from './rounds/rounds.ts';

export interface CollectorDeps {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly recording: IntakeRecording;
  readonly sink: ObservationSink;
  /** Prefix pattern of `$JS.API` imports, for example `{account}.$JS.API`. */
  readonly accountPrefix: string;
  readonly limits?: () => PollLimits | undefined;
  /** Set if the user sees only its own account. */
  readonly tenancy?: Tenancy | undefined;
  /** What has been made of the observations so far. */
  readonly facts: () => ClusterFacts;
  /** Called once per denied subscription or request, with its short name. */
  readonly onMissing: (what: string) => void;
  /** Reports a bug in the collector. Polling continues. */
  readonly onError: (error: unknown) => void;
}

/** Keeps the model fresh: decides what to poll, when, and from which servers. */
export class Collector {
  /** The accounts' own connections, in a new map after each change. */
  ownConnections: ReadonlyMap<AccountId, Transport>;
  readonly unread = new UndecodableTally();
  readonly budget: PollBudget;
  readonly echo: EchoGuard;
  readonly #deps: CollectorDeps;
  readonly #take: Ingest;
  readonly #abort = new AbortController();
  readonly #roster = new Roster();
  readonly #index = new AccountIndex();
  readonly #link: ConnectionMonitor;
  readonly #access: AccountAccessProbe;
  readonly #targeted: TargetedRefresh;
  readonly #missing = new Set<string>();
  readonly #rounds: Rounds;
  readonly #liveness: LivenessPoll;
  readonly #streams: StreamSource;
  readonly #topology: TopologyPoll;
  readonly #raft: RaftPoll;
  readonly #health: HealthPoll;
  readonly #schedule: Schedule;
  /** Polls outside the tiers. They pause in a hidden tab. */
  readonly #whenVisible: readonly Cadence[];
  readonly #tiers: Tiers;
  #started = false;
  #visible = true;

  constructor(deps: CollectorDeps) {
    this.ownConnections = new Map(deps.tenancy && [[deps.tenancy.account.id, deps.transport]]);
    const { transport, clock } = deps;
    this.#deps = deps;
    this.budget = new PollBudget(clock, deps.limits);
    this.#take = createIngest(deps.recording, (all, urgent) => this.#observed(all, urgent), this.unread.add);
    const prefixOf = (account: AccountId) => this.#access.importPrefix(account);
    this.echo = new EchoGuard({ ...deps, tenant: deps.tenancy?.account.id, prefixOf });
    this.echo.meter(transport);
    const roundDeps = { transport, clock, echo: this.echo, take: this.#take, signal: this.#abort.signal };
    this.#access = new AccountAccessProbe({
      ...roundDeps,
      pattern: deps.accountPrefix,
      unreported: (account, names) => (this.#schedule.isPlaced ? this.#index.unreported(account, names) : []),
    });
    this.#targeted = new TargetedRefresh(clock, {
      meta: () => this.freshSummary(),
      accounts: (accounts) => this.#schedule.refreshStreams(accounts),
      everything: () => this.#schedule.refreshStreams(null),
      consumers: () => this.#visible && this.#schedule.isPlaced && this.#tiers.configuration.hasten(),
      isWatched: (account) => this.#schedule.shown.accounts.has(account),
      onError: deps.onError,
    });
    const api = deps.tenancy?.api;
    const isBlind = api?.account.hasPings === false;
    const polled = isBlind ? protocolPings(transport, clock) : transport;
    this.#rounds = new Rounds({ ...roundDeps, transport: polled }, this.#roster, deps.tenancy?.narrow);
    this.#liveness = new LivenessPoll({
      clock,
      roster: this.#roster,
      rounds: this.#rounds,
      isVisible: () => this.#visible,
      onChange: () => {
        this.#targeted.membershipChanged();
        this.#tiers.names.kick();
        this.#topology.membershipChanged();
        this.#health.cadence.kick();
        if (!this.#visible && this.#liveness.hasJustReturned) this.#tiers.placement.kick();
      },
      onJoining: () => this.#targeted.peerExpected(),
      onRound: (result) => {
        this.#schedule.tellPeriods();
        return this.#link.round(result);
      },
    });
    const common = {
      ...roundDeps,
      budget: this.budget,
      lane: new HeavyRequestQueue(),
      roster: this.#roster,
      round: this.#rounds.ask.bind(this.#rounds),
      apiRoute: this.apiRoute.bind(this),
      pause: () => this.#liveness.pause(),
      isVisible: () => this.#visible,
      onError: deps.onError,
    };
    const lookups = new ConsumerLookups({ ...common, hostOf: (stream) => holderOf(deps.facts(), stream) });
    this.#streams = api
      ? new ApiPolls({ ...common, lookups, api, facts: () => deps.facts().api })
      : new StreamRounds({ ...common, lookups, probes: new StreamProbes(common), index: this.#index });
    this.#topology = new TopologyPoll({ ...common, servers: () => this.#roster.known().size });
    this.#schedule = new Schedule({
      ...common,
      streams: this.#streams,
      index: this.#index,
      access: this.#access,
      isListed: api !== undefined,
      leastPeriods: () => (this.#streams instanceof ApiPolls ? this.#streams.leastPeriods : null),
      liveness: () => this.#liveness.run(),
      needsPlacement: () => isBlind || this.#link.isNew || this.#liveness.hasJustReturned,
    });
    this.#tiers = this.#schedule.tiers;
    // A tenant is not meant to have these.
    const denied = (what: string) => () => deps.tenancy ?? this.#miss(what);
    this.#raft = new RaftPoll({ ...common, onDenied: denied('RAFTZ') });
    this.#health = new HealthPoll({ ...common, onDenied: denied('HEALTHZ') });
    this.#whenVisible = [this.#topology.cadence, this.#raft.cadence, this.#health.cadence];
    this.#link = new ConnectionMonitor(transport, clock, this.#take, () => {
      // The address may now lead to different servers, which their ids and start times reveal.
      if (this.#started) this.#rounds.ask(statsz()).catch(deps.onError);
      this.#kickAll();
    });
  }

  get linkState(): ConnectionState {
    return this.#link.state;
  }

  /** A page is visible, or the service polls. */
  get isVisible(): boolean {
    return this.#visible;
  }

  /** Short names of the requests and subscriptions that were denied. */
  get missing(): readonly string[] {
    return [...this.#missing];
  }

  /** Identifies the user, discovers the servers and starts polling. Call once, on a live connection. */
  async start(): Promise<Result<Identity, DiscoveryProblem>> {
    const { transport, clock, tenancy } = this.#deps;
    const greeted = await (tenancy?.greet ?? greetCluster)({
      transport,
      clock,
      take: this.#take,
      signal: this.#abort.signal,
      round: (spec) => this.#rounds.run(spec),
      serverCount: () => this.#roster.serverCount,
      index: this.#index,
      access: this.#access,
      streams: this.#streams,
      missing: this.#missing,
      onDenied: (what) => this.#miss(what),
    });
    this.#started = greeted.ok;
    this.#kickAll();
    return greeted;
  }

  stop(): void {
    this.#abort.abort();
    this.#link.stop();
    this.#targeted.stop();
    this.#schedule.unreadConfigurations.stop();
    [...Object.values(this.#tiers), ...this.#whenVisible].forEach((cadence) => cadence.stop());
  }

  /** A hidden tab keeps events, liveness and a slow summary poll, plus placement after a connect or a server's return. */
  setVisible(visible: boolean): void {
    if (visible === this.#visible) return;
    this.#visible = visible;
    if (visible) this.#kickAll();
  }

  /** Sets the streams and consumers that are on screen. */
  setDetails(shown: ShownStreams): void {
    this.#schedule.show(shown, this.#started);
  }

  /** Sets whether the list of all consumers is on screen. */
  setConsumerList(watched: boolean): void {
    this.#schedule.showConsumerList(watched);
  }

  /** Sets the new streams whose configuration has not been reported yet. */
  setUnread(streams: Iterable<UnreadStream>): void {
    if (this.#visible) this.#schedule.unreadConfigurations.seen(streams);
  }

  /** Sets whether the topology is on screen, and therefore polled every few seconds. */
  setTopology(watched: boolean): void {
    if (this.#topology.watch(watched) && this.#started) this.#topology.cadence.kick();
  }

  /** Polls the links once, whether or not they are on screen. Resolves with `false` if that is denied. */
  pollLinks(): Promise<boolean> {
    return this.#topology.once();
  }

  get areLinksDenied(): boolean {
    return this.#topology.isDenied;
  }

  /** Sets the Raft groups whose log is on screen. Only these are polled. */
  setRaftGroups(groups: readonly WatchedGroup[]): void {
    if (this.#raft.watch(groups) && this.#started) this.#raft.cadence.kick();
  }

  /** Treats all data as stale and refetches it. */
  wake(): void {
    this.#link.markStale();
    this.#kickAll();
  }

  /** Polls everything now. Resolves when liveness, summary and placement have arrived. */
  async refresh(): Promise<void> {
    await this.#liveness.run();
    await this.freshSummary();
    await this.#schedule.placement();
    this.#tiers.configuration.kick();
    this.#tiers.names.kick();
  }

  /** Runs an unscheduled summary round. */
  freshSummary(): Promise<RoundResult> {
    return this.#rounds.ask({ ...summary(), urgent: true });
  }

  /** Polls an account's streams now. Resolves with the servers that responded. */
  freshAccount(scope: FreshScope): Promise<ReadonlySet<ServerName>> {
    return this.#streams.fresh(0, scope);
  }

  /** The connection and prefix of an account's API in a domain, or `null` if the API is unreachable. */
  apiRoute(account: AccountId, domain: DomainName): ApiRoute | null {
    return this.#access.route(account, domain);
  }

  /** Attaches or detaches (`null`) an account's own connection. */
  attachAccount(account: NamedAccount, own: Transport | null): Promise<void> {
    const others = [...this.ownConnections].filter(([id]) => id !== account.id);
    this.ownConnections = new Map(own === null ? others : [...others, [account.id, own]]);
    if (own !== null) this.echo.meter(own, account.id);
    return this.#access.attach(this.#index.accounts().find(({ id }) => id === account.id) ?? account, own);
  }

  /** The probe results of every JetStream account and of `others`. */
  reaches(others: readonly { readonly account: AccountId; readonly name: string }[]) {
    const names = new Map(others.map(({ account, name }) => [account, name]));
    for (const { id, name } of this.#index.accounts()) names.set(id, name);
    return [...names].map(([id, name]) => ({ id, name, ...this.#access.tried(id) }));
  }

  #observed(observations: readonly Observation[], urgent: boolean): void {
    for (const observation of observations) {
      this.#roster.observe(observation);
      this.#index.note(observation);
      this.#health.observe(observation);
      this.echo.observe(observation);
      this.#streams.observe?.(observation);
      if (this.#started) this.#targeted.observe(observation);
      // The meta leader serves name lists and account info, so the last attempt returned nothing if there was none.
      const elected = observation.kind === 'advisory' && observation.advisory.kind === 'metaLeaderElected';
      if (elected && (this.#roster.hasUnresponsivePeer() || this.#access.isOpen)) this.#tiers.names.kick();
    }
    this.#deps.sink(observations, urgent);
  }

  #kickAll(): void {
    if (!this.#started) return;
    const { configuration: configs, ...others } = this.#tiers;
    const { liveness: alive, summary: totals, placement } = this.#tiers;
    const tiers = this.#visible
      ? [...Object.values(others), ...this.#whenVisible]
      : [alive, totals, ...(this.#link.isNew ? [placement] : [])];
    tiers.forEach((tier) => tier.kick());
    if (!this.#visible || !this.#schedule.isPlaced) return;
    if (this.#link.isNew) configs.kick();
    else configs.hasten();
  }

  #miss(what: string): void {
    if (this.#missing.has(what)) return;
    this.#missing.add(what);
    this.#deps.onMissing(what);
  }
}
