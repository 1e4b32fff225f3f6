import { compare, max, subtract, type Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { RaftReport } from '#domain/cluster/facts/raft-reports.ts';
import type { LogStatus } from '#domain/cluster/raft/replica-status.ts';
import { alignToSamePoll, isLate } from '#domain/cluster/raft/same-poll.ts';
import { storeRate, uncertainty, type StorePosition } from '#domain/cluster/raft/store-position.ts';
import { storeStatus, type CatchUp } from '#domain/cluster/raft/store-status.ts';
import type { EntriesBehind, LagTrend, MessagesBehind } from './raft-log.ts';
import type { StoreReport } from './replica-reports.ts';

/** A leader, its term's start by the browser's clock, and its own reports. */
export interface LeaderReports {
  readonly server: ServerName;
  /** `null` before 2.12. */
  readonly since: LocalMs | null;
  readonly store: StoreReport;
  readonly raft: RaftReport | null;
}

/** What is known about a follower. */
export interface FollowerReports {
  readonly responding: boolean;
  /** From the leader's row. */
  readonly log: LogStatus;
  /** The leader's row shows it as current, without lag. */
  readonly even: boolean;
  readonly store: StoreReport | null;
  readonly raft: RaftReport | null;
}

/**
 * Whether a replica's last report was made under the current leader. Positions from different terms are not compared,
 * since uncommitted entries may be rolled back. Compares terms if both reported one; otherwise the leader that the
 * replica named, and when.
 */
function sameLeadership(leader: LeaderReports, { store, raft }: FollowerReports): boolean {
  if (leader.raft && raft && leader.raft.node.term !== raft.node.term) return false;
  if (!store) return raft !== null;
  if (store.detail.group?.leader !== leader.server) return false;
  return leader.since === null || store.stamp.at >= leader.since;
}

/** A replica's message lag and its progress in catching up. */
export function messagesBehind(
  leader: LeaderReports,
  follower: FollowerReports,
): { readonly messages: MessagesBehind; readonly catchUp: CatchUp | null; readonly trend: LagTrend | null } {
  const { store, responding, even } = follower;
  const none = { catchUp: null, trend: null };
  const unknown = (why: 'noWord' | 'otherLeadership') => ({ messages: { kind: 'unknown', why }, ...none }) as const;
  if (!store) return unknown('noWord');
  if (!sameLeadership(leader, follower)) return unknown('otherLeadership');
  if (isLate(leader.store.position, store.position)) return unknown('noWord');
  const late = isLate(store.position, leader.store.position);
  if (!responding || late) return { messages: lastKnownMessageLag(leader, store), ...none };
  const then = alignToSamePoll(leader.store.position, store.position);
  const status = storeStatus(leader.store.position, store.position, even);
  const within = Math.ceil(uncertainty(storeRate(then.leader) ?? 0, then.leader, then.replica));
  const behind = status.kind === 'behind';
  return {
    messages: { kind: 'exact', messages: behind ? status.messages : 0, within },
    catchUp: behind ? status.catchUp : null,
    trend: behind ? trendOf(leader.store.position, store.position) : null,
  };
}

/** Compares how much each stored between its last two replies. */
function trendOf(leader: StorePosition, replica: StorePosition): LagTrend | null {
  const [leaderRate, rate] = [storeRate(leader), storeRate(replica)];
  if (leaderRate === null || rate === null) return null;
  if (rate > leaderRate) return 'gaining';
  return rate === 0 ? 'still' : 'losing';
}

function lastKnownMessageLag(leader: LeaderReports, { position, stamp }: StoreReport): MessagesBehind {
  const messages = subtract(leader.store.position.lastSeq, position.lastSeq);
  if (compare(messages, 0) > 0) return { kind: 'atMost', messages, asOf: stamp.at };
  return compare(messages, 0) === 0 ? { kind: 'unwritten', asOf: stamp.at } : { kind: 'unknown', why: 'noWord' };
}

/**
 * A replica's lag behind the leader's committed index, in entries. Uses the index that the leader reports as
 * replicated, so both numbers come from one reply. Without RAFTZ, uses the equivalent leader's row in JSZ.
 */
export function entriesBehind(
  leader: LeaderReports,
  follower: FollowerReports,
  server: ServerName | null,
): EntriesBehind {
  const { store, raft, responding, log } = follower;
  if (!sameLeadership(leader, follower)) return { kind: 'unknown', why: store || raft ? 'otherLeadership' : 'noWord' };
  const entries = byRaftz(leader, raft, server) ?? byRow(log);
  if (entries === null) return { kind: 'unknown', why: 'noWord' };
  if (responding) return { kind: 'exact', entries };
  const asOf = raft?.stamp.at ?? store?.stamp.at;
  if (compare(entries, 0) <= 0 || asOf === undefined) return { kind: 'unknown', why: 'noWord' };
  return { kind: 'atMost', entries, asOf };
}

function byRaftz(leader: LeaderReports, raft: RaftReport | null, server: ServerName | null): Count | null {
  if (!leader.raft) return null;
  const { committed, peers } = leader.raft.node;
  const confirmed = peers.find(({ name }) => name === server)?.lastReplicated ?? raft?.node.lastIndex ?? null;
  return confirmed === null ? null : max(0, subtract(committed, confirmed));
}

function byRow(log: LogStatus): Count | null {
  switch (log.kind) {
    case 'behind':
      return log.entries;
    case 'even':
      return 0;
    case 'unknown':
      return log.lastEntries;
    case 'leader':
      return null;
  }
}

/** Messages per second that the leader stores; `null` until there are two replies. */
export function writeRate(leader: LeaderReports | null): number | null {
  return leader && storeRate(leader.store.position);
}
