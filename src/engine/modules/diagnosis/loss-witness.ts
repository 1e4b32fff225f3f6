import { groupOf, maxEntries, type ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { keyOfHeld, type HeldStream } from '#domain/cluster/losses/loss.ts';
import type { LossWitness } from '#domain/cluster/losses/loss-watch.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isLongLived } from '#domain/cluster/model/consumer-plan.ts';
import { deploymentServers } from '#domain/cluster/model/deployment-name.ts';
import { explainingRequests } from './explaining-requests.ts';

export interface LossEvidence {
  readonly activity: ReadonlyMap<string, ActivityRow>;
  readonly facts: Pick<ClusterFacts, 'servers'>;
  readonly balances: Pick<BalanceBook, 'streamLedgers'>;
  /** Whether the account's advisories about streams have arrived without a break since that time. */
  readonly hasAdvisories: (account: AccountId, since: LocalMs) => boolean;
}

export function lossWitness(model: ClusterModel, evidence: LossEvidence): LossWitness {
  const { activity, facts, balances, hasAdvisories } = evidence;
  return {
    isExplained: explainingRequests(activity),
    isAccountOff: (held) => isAccountOff(model, facts, held),
    wasNotDeleted: (held) =>
      hasAdvisories(held.account, held.lastSeen) &&
      // The advisories of another domain are lost while its leaf node connection is down.
      deploymentServers(model.servers.values()).some(({ domain }) => domain === held.domain) &&
      !mayListDeletion(activity, held),
    unreadIn: (stream) => unreadIn(model, balances, stream),
  };
}

function unreadIn(model: ClusterModel, balances: LossEvidence['balances'], stream: StreamKey): number | null {
  const consumers = balances.streamLedgers.get(stream)?.consumers ?? [];
  // The balances follow the model by some seconds, so after a lost connection they lack consumers that it has again.
  if (consumers.length === 0 && model.consumersByStream.has(stream)) return null;
  return consumers.reduce(
    (largest, { latest, standing }) => (isLongLived(latest.config) ? Math.max(largest, standing) : largest),
    0,
  );
}

/** A server lists every account that has JetStream, even one without streams. */
function isAccountOff({ servers }: ClusterModel, facts: LossEvidence['facts'], held: HeldStream): boolean {
  return held.holders.every((name) => {
    const { listed } = facts.servers.get(name) ?? {};
    const isRunning = servers.get(name)?.isDisabled === false;
    return isRunning && listed != null && listed.stamp.at > held.lastSeen && !listed.accounts.has(held.account);
  });
}

/** An announced deletion is no loss, even without its request. Nor is one whose entry later ones may have displaced. */
function mayListDeletion(activity: LossEvidence['activity'], held: HeldStream): boolean {
  const stream = keyOfHeld(held);
  const rows = [...activity.values()].filter((row) => groupOf(row) === 'streams');
  const isDeletion = ({ kind, place, isPolled }: ActivityRow) =>
    kind === 'streamDeleted' && isPolled !== true && place?.kind === 'stream' && place.stream === stream;
  const since = rows.filter(({ at }) => at >= held.lastSeen - 10_000);
  return since.length >= maxEntries || since.some(isDeletion);
}
