import { Collector } from '#collect/collector.ts';
import { IntakeRecording } from '#collect/intake/recording.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import { domainName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { blockKey } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { deploymentName, serversOfLargestDomain } from '#domain/cluster/model/deployment-name.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { invariant } from '#lib/invariant.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { engineModules } from '#engine/modules/modules.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import { ClusterStorage } from '#engine/storage/cluster-storage.ts';
import { ScopedClusters } from '#engine/storage/scoped-clusters.ts';
import { clusterKey, clusterRow } from './cluster-row.ts';
import { detailOf } from './discovery-detail.ts';
import { problemsIn, viewOf, type EngineView } from './engine-view.ts';
import { ModelHost } from './model-host.ts';
import { Modules } from './module.ts';
import type { SessionDeps } from './session-deps.ts';

/** One session with one cluster: its transport, polls and model, and the modules that make topics of them. */
export class EngineSession {
  readonly host: ModelHost;
  /** These two are `null` until sign-in completes: before that, not even the cluster's name is known. */
  modules: Modules | null = null;
  storage: ClusterStorage | null = null;
  readonly #deps: SessionDeps;
  readonly #recording: IntakeRecording;
  readonly #collector: Collector;
  /** Those that came before the modules. */
  readonly #early: Observation[] = [];
  #identity: Identity | null = null;
  #name = '';
  #view: EngineView | null = null;
  #watches: readonly WatchedTopic[] = [];
  #isStopped = false;

  constructor(deps: SessionDeps) {
    const { engine, transport, tenancy, onError } = deps;
    this.#deps = deps;
    this.#recording = new IntakeRecording(engine.maxRecordingBytes);
    this.host = new ModelHost({
      clock: engine.clock,
      onModel: (model) => this.#show(model),
      onInventory: (inventory) => this.storage?.keep(inventory),
      onError,
    });
    this.#collector = new Collector({
      transport,
      clock: engine.clock,
      recording: this.#recording,
      accountPrefix: deps.request.accountPrefix,
      limits: () => deps.request.pollBudget,
      tenancy,
      facts: () => this.host.facts,
      sink: (observations, urgent) => {
        for (const observation of observations) {
          this.storage?.observe(observation);
          this.#observe(observation);
        }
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

  async start(): Promise<Result<Identity, ConnectProblem>> {
    const since = this.#deps.engine.clock.now();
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
    if (!this.#isStopped) this.#startModules(this.#identity, since);
    this.#deps.onStatus();
    return ok(this.#identity);
  }

  stop(): void {
    this.#isStopped = true;
    this.host.stop();
    for (const module of this.modules?.all.toReversed() ?? []) module.stop?.();
    this.#collector.stop();
    this.storage?.stop();
    this.#deps.transport.close();
  }

  /** Sets what is on screen and therefore has to be polled. */
  setWatched(watches: readonly WatchedTopic[], isVisible: boolean): void {
    this.#watches = watches;
    this.#collector.setVisible(isVisible);
    for (const module of this.modules?.all ?? []) module.poll?.(watches);
  }

  /** Call after the program has been suspended for a while. */
  wake(): void {
    this.#collector.wake();
  }

  #startModules(identity: Identity, since: LocalMs): void {
    const { host } = this;
    const first = host.model;
    invariant(first !== null, 'a session that has signed in has a model');
    // Not earlier, or servers that have not responded yet would be left out.
    const storedName = deploymentName(serversOfLargestDomain(first.servers.values())) ?? '';
    const { engine, tenancy } = this.#deps;
    const clusters = new ScopedClusters(engine.clusters, {
      scope: tenancy && blockKey(tenancy.api?.account.domain ?? domainName(''), tenancy.account.id),
      systemUser: (levelOf(identity) === 'system' && identity.user) || undefined,
      mayAdopt: engine.isLabelled === true,
    });
    const storage = new ClusterStorage({
      ...this.#deps,
      engine: { ...engine, clusters },
      since,
      shared: clusterKey(storedName),
      recall: (inventory) => host.recall(inventory),
      onChange: () => {
        this.#deps.onStatus();
        host.flush();
      },
    });
    this.storage = storage;
    this.modules = new Modules(engineModules, {
      ...this.#deps,
      clock: this.#deps.engine.clock,
      since,
      clusterName: storedName,
      collector: this.#collector,
      recording: this.#recording,
      host,
      storage,
      model: () => host.model ?? first,
      identity: () => this.#identity ?? identity,
      demotedUser: () =>
        levelOf(identity) !== 'system' && identity.user === clusters.systemUser ? identity.user : undefined,
      documents: () => storage.documents,
      onChange: () => host.flush(),
    });
    for (const observation of this.#early.splice(0)) this.#observe(observation);
    host.flush();
  }

  #observe(observation: Observation): void {
    if (this.modules === null) this.#early.push(observation);
    else for (const module of this.modules.all) module.observe?.(observation);
  }

  #show(model: ClusterModel): void {
    if (this.modules === null || this.storage === null) return;
    const { all } = this.modules;
    for (const module of all) module.update?.(model, this.#view?.model ?? null);
    this.storage.see(model);
    for (const module of all) module.poll?.(this.#watches);
    const tenant = this.#deps.tenancy?.account.id;
    // Once known, the name is fixed for the session.
    this.#name ||= deploymentName(model.servers.values()) ?? '';
    const row = clusterRow(model, this.#name, this.storage.store, problemsIn(all), this.#view?.cluster ?? null, tenant);
    this.#view = viewOf(model, row, all);
    this.#deps.onView(this.#view);
  }
}
