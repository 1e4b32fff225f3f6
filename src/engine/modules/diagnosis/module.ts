import { keepIdentity } from '#domain/base/equality.ts';
import { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import {
  countProblems,
  type CloseLossRequest,
  type IncidentTriageRequest,
  type IntendRequest,
  type PlannedStopRequest,
  type ProblemCount,
  type RecognitionRequest,
  type TriageRequest,
  type WithdrawIntentRequest,
} from '#domain/cluster/diagnosis/incident.ts';
import { advanceIncidents, type Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { canBeIntended, intentId, intentsCovering } from '#domain/cluster/diagnosis/intent.ts';
import { justFull } from '#domain/cluster/diagnosis/just-full.ts';
import { withOutageTimes } from '#domain/cluster/diagnosis/outage-times.ts';
import { isOver, mutedServersOf } from '#domain/cluster/diagnosis/planned-stop.ts';
import { Rechecks } from '#domain/cluster/diagnosis/rechecks.ts';
import type { ReadinessInput } from '#domain/cluster/diagnosis/report/readiness.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { createTenantRules } from '#domain/cluster/diagnosis/tenant-rules.ts';
import { extentOf, withTriage } from '#domain/cluster/diagnosis/triage.ts';
import { incidentsOf } from '#domain/cluster/incidents/log.ts';
import { lossFindingId, type Loss } from '#domain/cluster/losses/loss.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { ok } from '#lib/result.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import {
  editorOf,
  isFramedTenant,
  type EngineModule,
  type ModuleContext,
  type TopicReaders,
} from '#engine/session/module.ts';
import type { StorageUser } from '#engine/storage/cluster-storage.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { ExpectedModule } from '#engine/modules/expected/module.ts';
import { IncidentRecordsModule } from '#engine/modules/incident-records/module.ts';
import { forgetBeforeRebuild } from './forget-before-rebuild.ts';
import { LossBook } from './loss-book.ts';
import { anonymousAttempts, readinessTopic } from './readiness-topic.ts';
import { RememberedServers } from './remembered-servers.ts';
import { ruleSourcesReader, type RuleSourcesReader } from './rule-sources.ts';
import { TriageBook } from './triage-book.ts';

/** Runs the rules on each model, and groups their findings into incidents. */
export class DiagnosisModule implements EngineModule, StorageUser {
  incidents: Incidents = new Map();
  /** `null`: there is none so far, but messages may have been lost. */
  problems: ProblemCount | null = null;
  /** What the rules read last. */
  sources: RuleSources | null = null;
  readonly rechecks = new Rechecks();
  /** The earlier run's findings that the incidents have been made with. */
  #earlier = this.rechecks.earlier;
  readonly #expected: ExpectedModule['list'];
  readonly #deps: ModuleContext;
  readonly #outages: IncidentRecordsModule;
  readonly #triage: TriageBook;
  readonly #losses: LossBook;
  readonly #rememberedServers: RememberedServers;
  readonly #readSources: RuleSourcesReader;
  readonly #diagnosis: Diagnosis;
  readonly #attempt: ReturnType<typeof anonymousAttempts>;

  constructor(deps: ModuleContext) {
    this.#deps = deps;
    const { modules, engine, storage, identity } = deps;
    const { activity, clients } = modules.get(ActivityModule);
    storage.users.push(this);
    this.#outages = modules.get(IncidentRecordsModule);
    this.#expected = modules.get(ExpectedModule).list;
    this.#losses = new LossBook({
      ...deps,
      takeEarlier: engine.isLabelled === true ? () => storage.takeEarlier() : undefined,
      evidence: () => ({
        activity: activity.rows,
        facts: deps.host.facts,
        balances: modules.get(BalancesModule).book,
        hasAdvisories: (account, since) => clients.hasAdvisoriesSince(account, since),
      }),
      canClose: engine.commands !== null && !isFramedTenant(deps),
    });
    this.#triage = new TriageBook(deps);
    this.#rememberedServers = new RememberedServers(deps, this.#triage);
    this.#attempt = anonymousAttempts(deps);
    this.#readSources = ruleSourcesReader(deps);
    this.#diagnosis = new Diagnosis(
      isFramedTenant(deps) ? createTenantRules() : createRules(levelOf(identity())),
      deps.onError,
    );
  }

  readonly topics: TopicReaders = {
    incidents: () => this.incidents,
    intents: () => this.#triage.intents,
    losses: () => this.#losses.open,
    readiness: readinessTopic(() => this.#readinessInput()),
  };

  readonly operations: Partial<OpHandlers> = {
    triage: async (request, { page }) => {
      // Only a person ends these two incidents, so that must be possible without rights in the cluster.
      const editor = editorOf(this.#deps, page, 'close' in request || 'cluster' in request);
      const isStored = editor !== null && (await this.#apply(request, editor.name));
      this.#deps.onChange();
      return isStored ? ok(null) : notAvailable;
    },
  };

  update(model: ClusterModel): void {
    this.#losses.observe(model, this.#deps.host.inventory);
    this.sources = {
      ...this.#readSources(model),
      earlierSpell: this.rechecks.earlierSpell,
      deviations: this.#expected.deviations,
      losses: [...this.#losses.open.values()],
      doubted: this.#losses.doubted,
      unrecognised: this.#deps.storage.stranger?.missing ?? null,
    };
    this.#diagnosis.intend(this.#triage.intents);
    this.#diagnosis.observe(this.sources);
    this.rechecks.observe(this.#diagnosis, model);
    const [{ unlisted }, { findings, earlier }] = [this.#diagnosis, this.rechecks];
    // An incident keeps its start, and those of the first polls did not know theirs.
    if (earlier !== this.#earlier && earlier.length > 0) this.incidents = new Map();
    this.#earlier = earlier;
    const outages = incidentsOf(this.#outages.log);
    const incidents = withOutageTimes(advanceIncidents(this.incidents, findings, model), this.incidents, outages);
    const decisions = this.#triage.current(incidents, model.now);
    for (const [cause, { planned }] of decisions)
      if (planned && isOver(planned, model.servers, incidents.values())) void this.#triage.decide(cause, null);
    this.#rememberedServers.observe(model, decisions);
    this.incidents = withTriage(incidents, decisions);
    const all = [...this.incidents.values()];
    const problems = {
      ...countProblems(all, unlisted),
      ...(this.#triage.isRead && justFull(model, this.#diagnosis, this.#triage.intents)),
      mutedServers: mutedServersOf(decisions.values(), all),
    };
    // The rules run after the next poll.
    const isAwaited = this.#losses.open.size > 0 || this.sources.unrecognised !== null;
    const isChecking = problems.count === 0 && (this.#losses.isChecking || (isAwaited && problems.setAside === 0));
    this.problems = isChecking ? null : keepIdentity(this.problems, problems);
  }

  get hasJudged(): boolean {
    return this.#diagnosis.hasJudged;
  }

  get findings(): readonly Finding[] {
    return this.#diagnosis.findings;
  }

  get suspected(): readonly Finding[] {
    return this.#diagnosis.suspected;
  }

  get losses(): ReadonlyMap<string, Loss> {
    return this.#losses.open;
  }

  reportLoss(loss: Loss): void {
    this.#losses.add(loss);
    this.#deps.onChange();
  }

  async handOver(to: ClusterDocuments): Promise<void> {
    if (this.sources) await this.#losses.handOver(this.sources.model, to);
  }

  allSubjects(id: string): ReturnType<Diagnosis['allSubjects']> {
    return this.#diagnosis.allSubjects(id);
  }

  /** All of a finding's subjects, as far as they are still known. */
  subjectsOf({ id, subjects }: Finding): Finding['subjects'] {
    return this.allSubjects(id) ?? subjects;
  }

  #readinessInput(): ReadinessInput | null {
    if (this.sources === null) return null;
    return {
      ...this.sources,
      diagnosis: this.#diagnosis,
      since: this.#deps.since,
      level: levelOf(this.#deps.identity()),
      isTenant: isFramedTenant(this.#deps),
      hasExpectedList: this.#expected.status?.kind === 'saved',
      attempt: this.#attempt(this.sources, this.hasJudged),
    };
  }

  #apply(request: TriageRequest, by: string | null): Promise<boolean> {
    if ('intend' in request) return this.#intend(request, by);
    if ('withdraw' in request) return this.#withdraw(request);
    if ('server' in request) return this.planStop(request, by);
    if ('cluster' in request) return this.#answer(request);
    return 'close' in request ? this.#close(request) : this.#decide(request, by);
  }

  async #intend({ intend, ...seen }: IntendRequest, by: string | null): Promise<boolean> {
    const finding = this.#diagnosis.findings.find(({ id }) => id === intend);
    if (!finding || !canBeIntended(finding) || finding.code !== seen.code || finding.count > seen.count) return false;
    const { code, severity } = finding;
    const common = { kind: 'intended', code, severity, by, at: this.#deps.clock.now() } as const;
    const intents = this.allSubjects(intend)?.map((one) => ({ ...common, id: intentId(code, one), name: one.name }));
    return this.#triage.decideAll(new Map(intents?.map((one) => [one.id, one])));
  }

  async #withdraw({ withdraw }: WithdrawIntentRequest): Promise<boolean> {
    const { intents } = this.#triage;
    if (intents.has(withdraw)) return this.#triage.decide(withdraw, null);
    const finding = this.#diagnosis.findings.find(({ id }) => id === withdraw);
    if (finding === undefined) return false;
    const covering = this.allSubjects(withdraw)?.flatMap((one) => intentsCovering(intents, finding, one));
    return this.#triage.decideAll(new Map(covering?.map(({ id }) => [id, null])));
  }

  async #answer({ cluster }: RecognitionRequest): Promise<boolean> {
    const { storage, host } = this.#deps;
    const isStored = await storage.answer(cluster);
    if (isStored && cluster === 'rebuilt' && host.model) {
      this.#losses.giveUp(host.model);
      forgetBeforeRebuild(host, host.model);
    }
    return isStored;
  }

  async #close({ incident, close: { reason, seenAt } }: CloseLossRequest): Promise<boolean> {
    const cause = this.incidents.get(incident)?.findings[0].id;
    if (cause === undefined || reason.trim() === '') return false;
    const isClosed = await this.#losses.close((loss) => lossFindingId(loss) === cause && loss.at <= seenAt);
    // A mute outlasts its incident, and would hide the next loss.
    if (isClosed) void this.#triage.decide(cause, null);
    return isClosed;
  }

  async #decide({ incident: id, decision }: IncidentTriageRequest, by: string | null): Promise<boolean> {
    const incident = this.incidents.get(id);
    if (incident === undefined) return false;
    const triage = decision && { ...decision, ...extentOf(incident), by, at: this.#deps.clock.now() };
    return this.#triage.decide(incident.findings[0].id, triage);
  }

  async planStop({ server, mute }: PlannedStopRequest, by: string | null): Promise<boolean> {
    if (mute === null) return this.#triage.decide(serverDownId(server), null);
    const process = this.sources?.model.servers.get(server)?.id;
    if (process == null) return false;
    const { reason, until, assets } = mute;
    return this.#triage.decide(serverDownId(server), {
      reason,
      until,
      by,
      at: this.#deps.clock.now(),
      planned: { server, process, assets },
      kind: 'muted',
      severity: 'P2',
      count: 1,
      critical: [],
    });
  }
}
