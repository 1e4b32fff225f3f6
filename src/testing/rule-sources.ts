import { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { LinkSurvey } from '#engine/modules/diagnosis/link-survey.ts';

/** What the rules get in tests. Nothing but the model is known unless a test says so. */
export function sourcesOf(model: ClusterModel, facts: ClusterFacts, given: Partial<RuleSources> = {}): RuleSources {
  const survey = new LinkSurvey();
  return {
    model,
    facts,
    links: () => survey.read(facts, model),
    thresholds: {},
    balances: new BalanceBook(),
    trends: null,
    varz: null,
    losses: [],
    unrecognised: null,
    failedMessages: [],
    deviations: [],
    accounts: () => null,
    userJwts: () => null,
    refusedSignIns: () => null,
    hasCalloutService: () => null,
    ownExpiry: () => null,
    denied: () => null,
    ...given,
  };
}
