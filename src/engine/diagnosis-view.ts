import { keepIdentity } from '../domain/base/equality';
import { Diagnosis } from '../domain/cluster/diagnosis/diagnosis';
import { compareSeverity } from '../domain/cluster/diagnosis/finding';
import { isProblem, type Incident, type ProblemCount } from '../domain/cluster/diagnosis/incident';
import { advanceIncidents } from '../domain/cluster/diagnosis/incident-board';
import { createRules } from '../domain/cluster/diagnosis/rules';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import { RuleSourcesReader, type RuleSourcesDeps } from './rule-sources';

/** Runs the rules on each model, and groups their findings into incidents. */
export class DiagnosisView {
  incidents: ReadonlyMap<string, Incident> = new Map();
  problems: ProblemCount = { count: 0, worst: null };
  readonly #sources: RuleSourcesReader;
  readonly #diagnosis: Diagnosis;

  constructor(deps: RuleSourcesDeps) {
    this.#sources = new RuleSourcesReader(deps);
    this.#diagnosis = new Diagnosis(createRules(), deps.onError);
  }

  observe(model: ClusterModel): void {
    this.#diagnosis.observe(this.#sources.read(model));
    this.incidents = advanceIncidents(this.incidents, this.#diagnosis.findings, model.now);
    const severities = [...this.incidents.values()].filter(isProblem).map(({ severity }) => severity);
    const problems = { count: severities.length, worst: severities.sort(compareSeverity)[0] ?? null };
    this.problems = keepIdentity(this.problems, problems);
  }
}
