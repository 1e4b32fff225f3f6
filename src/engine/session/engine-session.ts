import { Collector } from '../../collect/collector';
import { IntakeRecording } from '../../collect/intake/recording';
import { unreadStreams } from '../../collect/polls/unread-configurations';
import type { CommandDeps } from '../../commands/deps';
import type { ActingTenant, ConfirmedPlan } from '../../domain/actions/commands/command';
import type { AccountId } from '../../domain/base/ids';
import type { ClusterModel } from '../../domain/cluster/model/cluster-model';
import { deploymentName } from '../../domain/cluster/model/deployment-name';
import type { AccessReport } from '../../domain/session/access/account-route';
import type { ConnectProblem } from '../../domain/session/access/errors';
import type { Identity } from '../../domain/session/access/identity';
import { err, ok, type Result } from '../../lib/result';
import type { Transport } from '../../transport/transport';
import { accessReport } from '../account-access';
import type { Commands } from '../deps';
import { Lazy } from '../lazy';
import { commandDeps } from '../modules/actions/command-deps';
import { exclusiveRunner } from '../modules/actions/exclusive';
import type { ClientActivity } from '../modules/activity/client-activity';
import type { Audit } from '../modules/audit/audit';
import { clusterRow } from '../modules/cluster/cluster-row';
import type { DiagnosisView } from '../modules/diagnosis/module';
import type { RuleSourcesDeps } from '../modules/diagnosis/rule-sources';
import type { StreamingView } from '../modules/streaming/module';
import type { UsageView } from '../modules/usage/module';
import { openStorage } from '../open-storage';
import type { ClusterRow, ConnectRequest, EngineStatus } from '../protocol';
import type { WatchedData } from '../serving/watch-board';
import { SessionHistory } from '../session-history';
import type { ClusterStorage } from '../storage/cluster-storage';
import { detailOf } from './discovery-detail';
import { ModelHost } from './model-host';
import type { SessionDeps } from './session-deps';
import { pollWatched } from './watched-polls';

const noEntries: ReadonlyMap<string, never> = new Map<string, never>();

/** One session with one cluster: its transport, polls, model and timeline. */
export class EngineSession {
  readonly #deps: SessionDeps;
  readonly #recording: IntakeRecording;
  readonly history: SessionHistory;
  readonly #collector: Collector;
  readonly host: ModelHost;
  #commands: Commands | null = null;
  #usage: UsageView | null = null;
  #streaming: StreamingView | null = null;
  #stopped = false;
  readonly #exclusively: CommandDeps['exclusively'];
  #audit: Audit | null = null;
  #storage: Lazy<ClusterStorage> | null = null;
  #clientActivity: Lazy<ClientActivity> | null = null;
  #diagnosis: Lazy<DiagnosisView> | null = null;
  #ownConnections: ReadonlyMap<AccountId, Transport>;
  #identity: Identity | null = null;
  #name: string | null = null;
  #row: ClusterRow | null = null;
  #watched: WatchedData = { streams: [], consumers: false, consumerList: false, raftLogs: [], topology: false };

  constructor(deps: SessionDeps) {
    const { engine, transport, tenancy, onError } = deps;
    this.#deps = deps;
    this.#ownConnections = new Map(tenancy && [[tenancy.account.id, transport]]);
    this.#recording = new IntakeRecording(engine.maxRecordingBytes);
    this.#exclusively = exclusiveRunner(engine.locks, () => `conclave-change-${this.#row?.key ?? ''}`);
    this.host = new ModelHost({
      clock: engine.clock,
      onModel: (next, previous) => this.#shown(next, previous),
      onInventory: (inventory) => this.#kept?.keep(inventory),
      onError,
    });
    this.history = new SessionHistory({
      since: engine.clock.now(),
      trends: deps.trends,
      evacuation: () => this.#commands?.evacuation().get(''),
      onChange: () => this.host.flush(),
      onError,
    });
    this.#collector = new Collector({
      transport,
      clock: engine.clock,
      recording: this.#recording,
      accountPrefix: deps.request.accountPrefix,
      tenancy,
      sink: (observations, urgent) => {
        observations.forEach((observation) => {
          this.#kept?.observe(observation);
          this.history.observe(observation);
        });
        this.host.take(observations, urgent);
        if (observations.some(({ kind }) => kind === 'link')) deps.onStatus();
      },
      onMissing: () => {
        if (this.#identity) this.#identity = { ...this.#identity, missing: this.#collector.missing };
        deps.onStatus();
      },
      onError,
    });
  }

  get request(): ConnectRequest {
    return this.#deps.request;
  }

  get status(): EngineStatus {
    const { transport } = this.#deps;
    const { requests, bytesIn } = transport.traffic();
    return {
      link: this.#collector.linkState,
      connectedTo: transport.server?.name ?? null,
      identity: this.#identity,
      problem: transport.problem,
      nextAttemptIn: transport.nextAttemptIn,
      traffic: { requests, bytesIn, undecodable: this.#collector.unread.count },
    };
  }

  /** Number of audit entries held back until the cluster is identified. */
  get waitingChanges(): number {
    return this.#audit?.waiting ?? 0;
  }

  /** Whether this cluster's earlier audit entries are unavailable, and will not arrive soon. */
  get isAuditLogUnread(): boolean {
    return this.#kept?.isUnread ?? false;
  }

  /** `null` until its code is loaded. */
  get diagnosis(): DiagnosisView | null {
    return this.#diagnosis?.get() ?? null;
  }

  async start(): Promise<Result<Identity, ConnectProblem>> {
    const greeted = await this.#collector.start();
    if (!greeted.ok) {
      return err({
        code: greeted.error,
        url: this.#deps.transport.server?.url ?? null,
        detail: detailOf(greeted.error, this.#collector),
      });
    }
    this.#identity = this.request.readOnly === true ? { ...greeted.value, readOnly: true } : greeted.value;
    this.host.flush();
    // Not earlier, or servers that have not responded yet would be left out. The name is now fixed for the session.
    this.#name = deploymentName(this.host.model?.servers.values() ?? []);
    this.#loadObservers();
    this.#recall();
    // The commands publish what earlier sessions owe the audit stream.
    if (this.request.audit) this.commands().catch(this.#deps.onError);
    this.#deps.onStatus();
    return ok(this.#identity);
  }

  stop(): void {
    this.#stopped = true;
    this.#commands?.stop();
    this.#streaming?.stop();
    this.#collector.stop();
    this.host.stop();
    this.#kept?.stop();
    this.#deps.transport.close();
  }

  setVisible(visible: boolean): void {
    this.#collector.setVisible(visible);
  }

  /** Sets what is on screen and therefore has to be polled. */
  setWatched(watched: WatchedData): void {
    this.#watched = watched;
    pollWatched(this.#collector, watched, this.host.model);
  }

  refresh(): Promise<void> {
    return this.#collector.refresh();
  }

  /** Call after the program has been suspended for a while. */
  wake(): void {
    this.#collector.wake();
  }

  recording(): string {
    return this.#recording.export();
  }

  /** Loaded on first use. `null`: this engine or this user is read-only. */
  async commands(): Promise<Commands | null> {
    return this.#identity?.role === 'observer' || this.request.readOnly === true ? null : this.#loadCommands();
  }

  /** Also for a read-only user, who can close an incident. */
  auditing(): Promise<Pick<Commands, 'runOperation'> | null> {
    return this.#loadCommands();
  }

  async #loadCommands(): Promise<Commands | null> {
    const load = this.#deps.engine.commands;
    if (load === null) return null;
    const create = await load();
    if (this.#stopped) return null;
    this.#commands ??= create(this.commandDeps());
    return this.#commands;
  }

  /** Loaded on first use. `null`: sign-in has not completed. */
  async usage(): Promise<UsageView | null> {
    const { createUsageView } = await import('../modules/usage/module');
    const polls = this.#pollDeps();
    return polls && (this.#usage ??= createUsageView(polls));
  }

  /** Loaded on first use. `null`: the session has ended. */
  async streaming(): Promise<StreamingView | null> {
    const { StreamingView } = await import('../modules/streaming/module');
    return this.#stopped ? null : (this.#streaming ??= new StreamingView(this.#deps));
  }

  /** The names of the NATS Streaming systems, without loading their code. */
  get streamingNames(): readonly string[] {
    return this.#streaming?.names ?? this.#deps.engine.streaming?.map(({ name }) => name) ?? [];
  }

  #pollDeps(): RuleSourcesDeps['polls'] | null {
    const [model, identity] = [this.host.model, this.#identity];
    if (model === null || identity === null) return null;
    return {
      transport: this.#deps.transport,
      clock: this.#deps.engine.clock,
      model: () => this.host.model ?? model,
      rights: () => identity,
      tenant: this.#deps.tenancy?.account.id,
      apiRoute: (account, domain) => this.#collector.apiRoute(account, domain),
      isAccountConnection: (server, cid) => this.#commands?.isOwn(server, cid) ?? false,
    };
  }

  /** How each account's API is reached. */
  accountAccess(): AccessReport {
    const { tenancy } = this.#deps;
    const connections = tenancy ? [tenancy.connection()] : (this.#commands?.connections() ?? []);
    return accessReport(this.#collector, this.request.accountPrefix, connections);
  }

  commandDeps(): CommandDeps {
    return commandDeps({
      ...this.#deps,
      ...{ collector: this.#collector, host: this.host, history: this.history, exclusively: this.#exclusively },
      tenant: this.#deps.tenancy?.account.id,
      identity: () => this.#identity,
      clusterName: () => this.#name ?? '',
      audit: () => this.#audit,
      streaming: async (name) => (await this.streaming())?.source(name) ?? null,
      onAttach: (account, own) => {
        const others = [...this.#ownConnections].filter(([id]) => id !== account);
        this.#ownConnections = new Map(own === null ? others : [...others, [account, own]]);
      },
    });
  }

  /** Runs a plan, audited before and after. `null`: this engine is read-only. */
  async run(plan: ConfirmedPlan, signal: AbortSignal, person?: string, tenant?: ActingTenant) {
    const commands = await this.commands();
    if (!commands || !this.#audit) return null;
    const ran = await commands.run(plan, signal, person, tenant);
    if (ran.ok) {
      this.history.activity.action(plan, ran.value, this.#deps.engine.clock.now(), person);
      this.host.flush();
    }
    return ran;
  }

  #shown(next: ClusterModel, previous: ClusterModel | null): void {
    this.history.compare(next, previous);
    const clientActivity = this.#clientActivity?.get() ?? null;
    clientActivity?.see(next, this.#ownConnections);
    const { diagnosis } = this;
    diagnosis?.observe(next);
    this.#kept?.see(next);
    const name = this.#name ?? deploymentName(next.servers.values()) ?? '';
    const tenant = this.#deps.tenancy?.account.id;
    this.#row = clusterRow(next, name, this.#kept?.store ?? null, diagnosis?.problems ?? null, this.#row, tenant);
    pollWatched(this.#collector, this.#watched, next);
    this.#collector.setUnread(unreadStreams(next));
    // Until sign-in completes, not even the cluster name is known, so the view would be misleading.
    if (this.#identity === null) return;
    this.#deps.onView({
      model: next,
      cluster: this.#row,
      audit: this.#audit?.entries ?? noEntries,
      clientActivity,
      findings: diagnosis,
      incidents: diagnosis?.incidents ?? null,
      losses: diagnosis?.losses ?? null,
      expected: diagnosis?.expected ?? null,
      topology: () => this.host.topology(next),
      raftLog: (stream) => this.host.raftLog(next, stream),
      ...this.history.topics(next),
    });
  }

  /** The stored data for this cluster. `null` until sign-in completes and the code is loaded. */
  get #kept(): ClusterStorage | null {
    return this.#storage?.get() ?? null;
  }

  #loadObservers(): void {
    const { engine, transport, request, onError } = this.#deps;
    const deps = { transport, clock: engine.clock, history: this.history, collector: this.#collector, onError };
    const lazy = <View>(load: () => Promise<View>) => new Lazy(load, () => this.host.flush(), onError);
    const polls = this.#pollDeps();
    const own = polls && {
      ...deps,
      identity: () => this.#identity,
      stateFault: engine.stateFault,
      usage: () => this.usage(),
      clientActivity: () => this.#clientActivity?.get() ?? null,
      ...{ polls, request, host: this.host },
      documents: () => this.#kept?.documents ?? null,
      storage: () => this.#kept,
      engine,
    };
    this.#clientActivity = lazy(
      async () => new (await import('../modules/activity/client-activity')).ClientActivity(deps),
    );
    this.#diagnosis = own && lazy(async () => new (await import('../modules/diagnosis/module')).DiagnosisView(own));
  }

  #recall(): void {
    const { host, history } = this;
    const opened = openStorage({
      ...this.#deps,
      host,
      history,
      name: this.#name ?? '',
      diagnosis: () => this.diagnosis,
    });
    this.#audit = opened.audit;
    this.#storage = opened.storage;
    host.flush();
  }
}
