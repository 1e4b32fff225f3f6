import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { advanceModel, initialModelState, type AssembledModelState } from '#domain/cluster/assembly/model-state.ts';
import { BalanceBook } from '#domain/cluster/balance/book.ts';
import { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { ScheduledRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import { emptyFacts, type ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { emptyInventory, type Inventory } from '#domain/cluster/inventory/inventory.ts';
import type { ServerAssessment } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { at, live, type TestCluster } from './builders.ts';
import { sourcesOf } from './rule-sources.ts';

export function fold(observations: readonly Observation[], facts: ClusterFacts = emptyFacts()): ClusterFacts {
  return observations.reduce(observe, facts);
}

/** Builds a model from scratch from observations, with a live connection. */
export function modelOf(
  observations: readonly Observation[],
  ms: number,
  inventory: Inventory = emptyInventory(),
): ClusterModel {
  return assemble(fold([live(), ...observations]), inventory, null, at(ms));
}

export function streamIn(model: ClusterModel, name: string, domain = '', account = 'APP'): StreamModel | undefined {
  return model.streams.get(streamKey(domainName(domain), accountId(account), streamName(name)));
}

/** The model of one poll, with what Conclave knows beyond it. `cuts` are such as `n2 n3`, and `damage` is by stream name. */
export function assessedModel(
  cluster: TestCluster,
  known: {
    cuts?: readonly string[];
    damage?: Record<string, readonly string[]>;
    servers?: Record<string, ServerAssessment>;
  },
): ClusterModel {
  const servers = new Map(Object.entries(known.servers ?? {}).map(([name, own]) => [serverName(name), own]));
  for (const ends of (known.cuts ?? []).map((cut) => cut.split(' ').map(serverName)))
    for (const name of ends) {
      const cutOffFrom = [...(servers.get(name)?.cutOffFrom ?? []), ...ends.filter((end) => end !== name)];
      servers.set(name, { ...servers.get(name), cutOffFrom });
    }
  const damage = new Map(
    Object.entries(known.damage ?? {}).map(([name, on]) => [
      streamKey(domainName(''), accountId('APP'), streamName(name)),
      on.map(serverName),
    ]),
  );
  return assemble(fold([live(), ...cluster.poll(0)]), emptyInventory(), null, at(200), { servers, damage });
}

/** Replays as the engine does, alternating between taking in observations and building a model. */
export class Replay {
  facts = fold([live()]);
  /** What the rules get beside the model. */
  sources: Partial<RuleSources> = {};
  readonly balances = new BalanceBook();
  readonly diagnosis: Diagnosis;
  picture: AssembledModelState;

  constructor(inventory: Inventory = emptyInventory(), rules: readonly ScheduledRule[] = createRules()) {
    this.diagnosis = new Diagnosis(rules, (error) => {
      throw error;
    });
    this.picture = advanceModel(initialModelState(inventory), this.facts, at(-1));
  }

  then(ms: number, ...observations: readonly (readonly Observation[])[]): ClusterModel {
    this.facts = fold(observations.flat(), this.facts);
    this.picture = advanceModel(this.picture, this.facts, at(ms));
    this.balances.observe(this.model);
    this.diagnosis.observe(sourcesOf(this.model, this.facts, { balances: this.balances, ...this.sources }));
    return this.picture.model;
  }

  /** Without advice. */
  get findings() {
    return this.diagnosis.findings.filter(({ severity }) => severity !== 'advice');
  }

  get advice() {
    return this.diagnosis.findings.filter(({ severity }) => severity === 'advice');
  }

  get model(): ClusterModel {
    return this.picture.model;
  }

  stream(name: string, domain = '', account = 'APP'): StreamModel | undefined {
    return streamIn(this.model, name, domain, account);
  }
}
