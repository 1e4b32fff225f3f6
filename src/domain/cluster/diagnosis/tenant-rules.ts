import { unusedServers } from '#domain/cluster/model/unused-servers.ts';
import { accountLimits } from './accounts/account-limits.ts';
import { accountStorage } from './accounts/account-storage.ts';
import { accountJwtExpiry, userJwtExpiry } from './accounts/jwt-expiry.ts';
import { apiUnavailable } from './conclave/api-unavailable.ts';
import { clusterUnreachable } from './conclave/cluster-unreachable.ts';
import { ruleFailed } from './conclave/rule-failed.ts';
import { evenDisconnected, everyPoll, slowly, type FindingRule, type ScheduledRule } from './finding-rule.ts';
import { metaLeaderless } from './meta/meta-leaderless.ts';
import { metaNoQuorum } from './meta/meta-no-quorum.ts';
import { assetRules } from './replicas/rules.ts';
import { serverDown } from './servers/server-down.ts';
import { serverDownId } from './subjects.ts';
import { workRules } from './work/rules.ts';

/**
 * The rules for a tenant of the service or of a frame, with empty memories: its streams, consumers and limits, and the outages that it
 * suffers from. None of them needs the servers' load, totals, settings, health or links.
 */
export function createTenantRules(): readonly ScheduledRule[] {
  return [
    ...[ownServerDown(), metaNoQuorum, metaLeaderless, apiUnavailable].map(everyPoll),
    ...assetRules(),
    ...workRules(),
    ...[accountStorage(), accountLimits(), accountJwtExpiry(), userJwtExpiry(), ruleFailed].map(slowly),
    evenDisconnected(clusterUnreachable()),
  ];
}

/** A server that has nothing of the account is not the tenant's problem. */
export function ownServerDown(): FindingRule {
  const rule = serverDown();
  return (input) => {
    const results = rule(input);
    if (results.length === 0) return results;
    const ids = new Set([...unusedServers(input.model, input.model.summary.listing)].map(serverDownId));
    return results.filter((result) => !ids.has(result.kind === 'bad' ? result.candidate.id : result.id));
  };
}
