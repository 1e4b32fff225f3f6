import type { StreamKey } from '#domain/base/ids.ts';
import type { LagBoard, LagSeries } from '#domain/cluster/lag/lag-model.ts';
import { toStaleServerLag, type ServerLag } from '#domain/cluster/lag/server-lag.ts';
import { toStaleLagBoard } from '#domain/cluster/lag/stale-lag-board.ts';
import type { RaftLog } from '#domain/cluster/raft-log/raft-log.ts';
import { toStaleRaftLog } from '#domain/cluster/raft-log/stale-raft-log.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useRow, useRows } from '#state/engine/use-topic.ts';

/**
 * The Raft log positions of a stream's replicas, which the engine polls while this is mounted. `null`: not known yet.
 */
export function useRaftLog(stream: StreamKey): RaftLog | null {
  return useRow('raftLog', { stream }, toStaleRaftLog);
}

/** The lagging replicas, worst first. `null` until the first model. */
export function useLagBoard(): LagBoard | null {
  return useRow('lag', {}, toStaleLagBoard);
}

/** The lag of each server's replicas. A server without a replica of a replicated stream has no row. */
export function useServerLag(): TopicListing<ServerLag> {
  return useRows('serverLag', {}, toStaleServerLag);
}

/** Lag over time, for a stream's replicas or else the worst on the board. */
export function useLagHistory(stream?: StreamKey): TopicListing<LagSeries> {
  return useRows('lagHistory', stream === undefined ? {} : { stream });
}
