import { err, ok, type Result } from '../../lib/result';
import { statsz, summary } from '../rounds/requests';
import type { RoundResult, RoundSpec } from '../rounds/round';
import type { AccountIndex } from './account-index';
import { discoveryProblemOf, type DiscoveryProblem } from './identity';

export interface DiscoverDeps {
  readonly round: (spec: RoundSpec) => Promise<RoundResult>;
  readonly index: Pick<AccountIndex, 'hasReports' | 'enabled'>;
  /** Called after each attempt with whether STATSZ got a response. */
  readonly onStatsz: (answered: boolean) => void;
}

/** The first rounds end after this long without a reply (ms), because the number of servers is still unknown. */
const quietMs = 150;

/** Discovers the servers, or returns why none are visible. Retries once if the cluster is slow to respond. */
export async function discover({ round, index, onStatsz }: DiscoverDeps): Promise<Result<null, DiscoveryProblem>> {
  const noServers = new Set<never>();
  for (const attempt of [1, 2]) {
    const [stats, totals] = await Promise.all([
      round({ ...statsz(), expected: noServers, quietMs, deadlineMs: attempt * 1000, urgent: true }),
      round({ ...summary(true), expected: noServers, quietMs, deadlineMs: attempt * 2000, urgent: true }),
    ]);
    onStatsz(stats.replies > 0);
    if (totals.replies > 0 && !index.hasReports()) return err('unreadable');
    if (totals.replies > 0) return index.enabled() ? ok(null) : err('jetstreamDisabled');
    const problem = stats.replies > 0 ? 'permissionsMissing' : discoveryProblemOf([stats.failure, totals.failure]);
    if (problem !== 'noReply' && totals.failure?.code !== 'timeout') return err(problem);
  }
  return err('noReply');
}
