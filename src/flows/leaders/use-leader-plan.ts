import { leaderOf } from '#domain/actions/preconditions/group.ts';
import { useMemo } from 'react';
import { planLeaderBalance, planLeadersOff, stepsOfPlan, type LeaderPlan } from '#domain/actions/leaders/leaders.ts';
import type { SequenceStep } from '#domain/actions/steps/run-steps.ts';
import type { AccountId, ServerName } from '#domain/base/ids.ts';
import { allHave } from '#domain/base/version.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { useIsAccountReachable } from '#state/account/use-access.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useAllConsumers, useStreams } from '#state/cluster/use-streams.ts';
import { useStreamRates } from '#state/cluster/use-trends.ts';
import { useLevel } from '#state/sign-in/use-level.ts';

/** The current leader plan and its steps. */
export interface LeaderSteps {
  readonly loaded: boolean;
  readonly plan: LeaderPlan;
  readonly steps: readonly SequenceStep[];
  /** The server is also the meta leader. The last step makes it step down. */
  readonly metaLeads: boolean;
  /** Number of streams whose consumers are not loaded yet. Their consumer leaders may be missing from the plan. */
  readonly unread: number;
  /** The accounts whose leaders are left out for lack of access. */
  readonly inaccessible: readonly AccountId[];
  /**
   * Whether the servers accept a preferred leader (2.11+). Without that, leaders can be moved off a server but not
   * balanced.
   */
  readonly steers: boolean;
}

/** Plans moving all leaders off `away`, or balancing them if it is `null`. */
export function useLeaderPlan(away: ServerName | null): LeaderSteps {
  const { rows: servers } = useServers();
  const { rows: streams, loaded } = useStreams();
  const { rows: consumers } = useAllConsumers();
  const cluster = useCluster();
  const hasSystemUser = useLevel() === 'system';
  const isReached = useIsAccountReachable();
  const rateOf = useStreamRates(true);
  return useMemo(() => {
    const input = { servers, streams, consumers, rateOf, isReached };
    const steers = allHave(servers, 'preferredLeader');
    const plan = away === null ? planLeaderBalance(input) : planLeadersOff(input, away);
    const steps = stepsOfPlan(plan, { servers, metas: hasSystemUser ? (cluster?.metas ?? []) : [] }, away);
    const read = new Set(consumers.map(({ stream }) => stream));
    const unread = streams.filter((stream) => (stream.consumers?.count ?? 0) > 0 && !read.has(stream.key)).length;
    const concerned = [...streams, ...consumers.filter(isLasting)].filter(
      (one) => one.replicas.length > 1 && (away === null || leaderOf(one) === away),
    );
    const keys = new Set(concerned.map((one) => ('stream' in one ? one.stream : one.key)));
    const inaccessible = streams.filter((one) => keys.has(one.key) && !isReached(one)).map(({ account }) => account);
    return { loaded, inaccessible, plan, steps, metaLeads: steps.length > plan.moves.length, unread, steers };
  }, [away, cluster, consumers, hasSystemUser, isReached, loaded, rateOf, servers, streams]);
}
