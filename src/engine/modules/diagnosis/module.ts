import { keepIdentity } from '../../../domain/base/equality';
import { Diagnosis } from '../../../domain/cluster/diagnosis/diagnosis';
import {
  countProblems,
  type CloseLossRequest,
  type IncidentTriageRequest,
  type PlannedStopRequest,
  type ProblemCount,
  type RecognitionRequest,
  type TriageRequest,
} from '../../../domain/cluster/diagnosis/incident';
import { advanceIncidents, type Incidents } from '../../../domain/cluster/diagnosis/incident-board';
import { isOver, mutedServersOf } from '../../../domain/cluster/diagnosis/planned-stop';
import type { RuleSources } from '../../../domain/cluster/diagnosis/rule-input';
import { createRules } from '../../../domain/cluster/diagnosis/rules';
import { serverDownId } from '../../../domain/cluster/diagnosis/subjects';
import { createTenantRules } from '../../../domain/cluster/diagnosis/tenant-rules';
import { extentOf, withTriage } from '../../../domain/cluster/diagnosis/triage';
import { lossFindingId, type Loss } from '../../../domain/cluster/losses/loss';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import type { EngineDeps } from '../../deps';
import type { ClusterStorage } from '../../storage/cluster-storage';
import type { ClusterDocuments } from '../../storage/document-store';
import { ExpectedView } from '../expected/expected-view';
import { forgetBeforeRebuild } from './forget-before-rebuild';
import { LossBook } from './loss-book';
import { RememberedServers } from './remembered-servers';
import { RuleSourcesReader, type RuleSourcesDeps } from './rule-sources';
import { TriageBook, type TriageBookDeps } from './triage-book';

type DiagnosisViewDeps = RuleSourcesDeps &
  TriageBookDeps & {
    readonly engine: Pick<EngineDeps, 'isLabelled' | 'commands'>;
    /** `null` until its code is loaded. */
    readonly storage: () => ClusterStorage | null;
  };

/** Runs the rules on each model, and groups their findings into incidents. */
export class DiagnosisView {
  incidents: Incidents = new Map();
  /** `null`: there is none so far, but messages may have been lost. */
  problems: ProblemCount | null = null;
  /** What the rules read last. */
  sources: RuleSources | null = null;
  readonly expected: ExpectedView;
  readonly #deps: DiagnosisViewDeps;
  readonly #triage: TriageBook;
  readonly #losses: LossBook;
  readonly #rememberedServers: RememberedServers;
  readonly #sources: RuleSourcesReader;
  readonly #diagnosis: Diagnosis;

  constructor(deps: DiagnosisViewDeps) {
    this.#deps = deps;
    const { collector, history, host, engine, storage } = deps;
    this.expected = new ExpectedView({
      ...deps,
      activity: () => history.activity.rows,
      freshModel: async (accounts) => {
        for (const account of accounts) await collector.freshAccount(account);
        host.flush();
        return host.model;
      },
      onChange: () => host.flush(),
    });
    this.#losses = new LossBook({
      ...deps,
      takeEarlier: engine.isLabelled === true ? () => storage()?.takeEarlier() ?? null : undefined,
      activity: () => history.activity.rows,
      canClose: engine.commands !== null && deps.polls.tenant === undefined,
    });
    this.#triage = new TriageBook(deps);
    this.#rememberedServers = new RememberedServers(deps, this.#triage);
    this.#sources = new RuleSourcesReader(deps);
    this.#diagnosis = new Diagnosis(
      deps.polls.tenant === undefined ? createRules() : createTenantRules(),
      deps.onError,
    );
  }

  get losses(): ReadonlyMap<string, Loss> {
    return this.#losses.open;
  }

  observe(model: ClusterModel): void {
    this.expected.observe(model);
    this.#losses.observe(model, this.#deps.host.inventory);
    this.sources = {
      ...this.#sources.read(model),
      deviations: this.expected.deviations,
      losses: [...this.losses.values()],
      unrecognised: this.#deps.storage()?.stranger?.missing ?? null,
    };
    this.#diagnosis.observe(this.sources);
    const { findings, unlisted } = this.#diagnosis;
    const incidents = advanceIncidents(this.incidents, findings, model);
    const decisions = this.#triage.current(incidents, model.now);
    for (const [cause, { planned }] of decisions)
      if (planned && isOver(planned, model.servers, incidents.values())) void this.#triage.decide(cause, null);
    this.#rememberedServers.observe(model, decisions);
    this.incidents = withTriage(incidents, decisions);
    const all = [...this.incidents.values()];
    const problems = { ...countProblems(all, unlisted), mutedServers: mutedServersOf(decisions.values(), all) };
    // The rules run after the next poll.
    const isAwaited = this.losses.size > 0 || this.sources.unrecognised !== null;
    const isChecking = problems.count === 0 && (this.#losses.isChecking || (isAwaited && problems.setAside === 0));
    this.problems = isChecking ? null : keepIdentity(this.problems, problems);
  }

  async handOver(to: ClusterDocuments): Promise<void> {
    if (this.sources) await this.#losses.handOver(this.sources.model, to);
  }

  /** Resolves with whether the decision was stored. */
  async triage(request: TriageRequest, by: string | null): Promise<boolean> {
    const isStored = await this.#apply(request, by);
    this.#deps.host.flush();
    return isStored;
  }

  allSubjects(id: string): ReturnType<Diagnosis['allSubjects']> {
    return this.#diagnosis.allSubjects(id);
  }

  #apply(request: TriageRequest, by: string | null): Promise<boolean> {
    if ('server' in request) return this.#planStop(request, by);
    if ('cluster' in request) return this.#answer(request);
    return 'close' in request ? this.#close(request) : this.#decide(request, by);
  }

  async #answer({ cluster }: RecognitionRequest): Promise<boolean> {
    const { storage, host } = this.#deps;
    const isStored = (await storage()?.answer(cluster)) === true;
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

  async #planStop({ server, mute }: PlannedStopRequest, by: string | null): Promise<boolean> {
    if (mute === null) return this.#triage.decide(serverDownId(server), null);
    const process = this.sources?.model.servers.get(server)?.id;
    if (process == null) return false;
    const { reason, until, assets } = mute;
    return this.#triage.decide(serverDownId(server), {
      ...{ reason, until, by, at: this.#deps.clock.now(), planned: { server, process, assets } },
      ...({ kind: 'muted', severity: 'P2', count: 1, critical: [] } as const),
    });
  }
}
