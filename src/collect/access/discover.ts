import { err, ok, type Result } from '#lib/result.ts';
import { statsz, summary } from '#collect/rounds/requests.ts';
import type { RoundResult, RoundSpec } from '#collect/rounds/round.ts';
import type { AccountIndex } from './account-index.ts';
import { discoveryProblemOf, type DiscoveryProblem } from './identity.ts';

export interface DiscoverDeps {
  readonly round: (spec: RoundSpec) => Promise<RoundResult>;
  readonly index: Pick<AccountIndex, 'hasReports' | 'enabled'>;
  readonly serverCount: () => number;
  /** Called after each attempt with whether STATSZ got a response. */
  readonly onStatsz: (answered: boolean) => void;
}

/** The first rounds end after this long without a reply (ms), unless all servers that the others count have responded. */
const quietMs = 150;

/** Discovers the servers, or returns why none are visible. Retries once if the cluster is slow to respond. */
export async function discover({
  round,
  index,
  serverCount,
  onStatsz,
}: DiscoverDeps): Promise<Result<null, DiscoveryProblem>> {
  const noServers = new Set<never>();
  for (const attempt of [1, 2]) {
    const [stats, totals] = await Promise.all([
      round({ ...statsz(), expected: noServers, quietMs, serverCount, deadlineMs: attempt * 1000 }),
      round({ ...summary(true), expected: noServers, quietMs, serverCount, deadlineMs: attempt * 2000 }),
    ]);
    onStatsz(stats.replies > 0);
    if (totals.replies > 0 && !index.hasReports()) return err('unreadable');
    if (totals.replies > 0) return index.enabled() ? ok(null) : err('jetstreamDisabled');
    const problem = stats.replies > 0 ? 'permissionsMissing' : discoveryProblemOf([stats.failure, totals.failure]);
    if (problem !== 'noReply' && totals.failure?.code !== 'timeout') return err(problem);
  }
  return err('noReply');
}
