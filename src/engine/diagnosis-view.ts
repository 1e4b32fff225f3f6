import { keepIdentity } from '../domain/base/equality';
import { Diagnosis } from '../domain/cluster/diagnosis/diagnosis';
import {
  countProblems,
  type IncidentTriageRequest,
  type PlannedStopRequest,
  type ProblemCount,
  type TriageRequest,
} from '../domain/cluster/diagnosis/incident';
import { advanceIncidents, type Incidents } from '../domain/cluster/diagnosis/incident-board';
import { isOver } from '../domain/cluster/diagnosis/planned-stop';
import type { RuleSources } from '../domain/cluster/diagnosis/rule-input';
import { createRules } from '../domain/cluster/diagnosis/rules';
import { serverDownId } from '../domain/cluster/diagnosis/subjects';
import { createTenantRules } from '../domain/cluster/diagnosis/tenant-rules';
import { extentOf, withTriage } from '../domain/cluster/diagnosis/triage';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import { ExpectedView } from './expected-view';
import { RememberedServers } from './remembered-servers';
import { RuleSourcesReader, type RuleSourcesDeps } from './rule-sources';
import { TriageBook, type TriageBookDeps } from './triage-book';

type DiagnosisViewDeps = RuleSourcesDeps & TriageBookDeps;

/** Runs the rules on each model, and groups their findings into incidents. */
export class DiagnosisView {
  incidents: Incidents = new Map();
  problems: ProblemCount = countProblems([], 0);
  /** What the rules read last. */
  sources: RuleSources | null = null;
  readonly expected: ExpectedView;
  readonly #deps: DiagnosisViewDeps;
  readonly #triage: TriageBook;
  readonly #rememberedServers: RememberedServers;
  readonly #sources: RuleSourcesReader;
  readonly #diagnosis: Diagnosis;

  constructor(deps: DiagnosisViewDeps) {
    this.#deps = deps;
    const { collector, history, host } = deps;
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
    this.#triage = new TriageBook(deps);
    this.#rememberedServers = new RememberedServers(deps, this.#triage);
    this.#sources = new RuleSourcesReader(deps);
    this.#diagnosis = new Diagnosis(
      deps.polls.tenant === undefined ? createRules() : createTenantRules(),
      deps.onError,
    );
  }

  observe(model: ClusterModel): void {
    this.expected.observe(model);
    this.sources = { ...this.#sources.read(model), deviations: this.expected.deviations };
    this.#diagnosis.observe(this.sources);
    const { findings, unlisted } = this.#diagnosis;
    const incidents = advanceIncidents(this.incidents, findings, model);
    const decisions = this.#triage.current(incidents, model.now);
    for (const [cause, { planned }] of decisions)
      if (planned && isOver(planned, model.servers, incidents.values())) void this.#triage.decide(cause, null);
    this.#rememberedServers.observe(model, decisions);
    this.incidents = withTriage(incidents, decisions);
    this.problems = keepIdentity(this.problems, countProblems([...this.incidents.values()], unlisted));
  }

  /** Resolves with whether the decision was stored. */
  async triage(request: TriageRequest, by: string | null): Promise<boolean> {
    const isStored = await ('server' in request ? this.#planStop(request, by) : this.#decide(request, by));
    this.#deps.host.flush();
    return isStored;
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
