import type { RuleSources } from '../domain/cluster/diagnosis/rule-input';
import type { ClusterFacts } from '../domain/cluster/facts/facts';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';

/** What the rules get in tests. Nothing but the model is known unless a test says so. */
export function sourcesOf(model: ClusterModel, _facts: ClusterFacts, given: Partial<RuleSources> = {}): RuleSources {
  return {
    model,
    thresholds: {},
    trends: null,
    requestedDeletions: () => new Set(),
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
