import { approximate, subtract, type Count } from '#domain/base/count.ts';
import type { RaftLog, RaftLogLane } from '#domain/cluster/raft-log/raft-log.ts';

/**
 * Positions are relative to the leader: 0 is the leader and −span the left edge. A scale is in entries or messages,
 * never both.
 */
export interface LaneScale {
  readonly span: number;
}

/** A bar's start, end and marks, as fractions of the width (0 to 1). */
export interface BarShape {
  readonly start: number;
  readonly end: number;
  /** The log is applied to the store up to here. */
  readonly applied: number | null;
  /** The last known position of a replica that is not reporting its current one. */
  readonly isBound: boolean;
}

/** The leader's position on the axis. Its uncommitted entries are to the right. */
export const leaderPlace = 0.95;
/** Smaller gaps are drawn small, because any busy stream has a few entries in flight. */
const minSpan = 20;

/**
 * Returns a round span (1, 2 or 5 times a power of ten) that leaves room around the widest gap and is stable under
 * small changes.
 */
export function scaleOf(widest: number): LaneScale {
  const wanted = Math.max(widest, minSpan) * 1.1;
  const unit = 10 ** Math.floor(Math.log10(wanted));
  const factor = [1, 2, 5, 10].find((step) => step * unit >= wanted) ?? 10;
  return { span: factor * unit };
}

/** Returns a position as a fraction of the width. Negative positions are behind the leader. */
export function placeOf({ span }: LaneScale, position: number): number {
  const place = leaderPlace + (position / span) * leaderPlace;
  return Math.min(Math.max(place, 0), 1);
}

/** Returns a replica's Raft log lag as drawn; `null` if unknown. */
export function entriesGap({ entries }: RaftLogLane): number | null {
  switch (entries.kind) {
    case 'leader':
      return 0;
    case 'exact':
    case 'atMost':
      return approximate(entries.entries);
    case 'unknown':
      return null;
  }
}

/** The same for messages. */
export function messagesGap({ messages }: RaftLogLane): number | null {
  switch (messages.kind) {
    case 'leader':
    case 'unwritten':
      return 0;
    case 'exact':
    case 'atMost':
      return approximate(messages.messages);
    case 'unknown':
      return null;
  }
}

export function widestGap(lanes: readonly RaftLogLane[], gapOf: (lane: RaftLogLane) => number | null): number {
  return Math.max(0, ...lanes.map((lane) => gapOf(lane) ?? 0));
}

/**
 * Returns a replica's Raft log bar. Its end comes from the leader's report, so that responses from different times do
 * not create a false gap. The applied part comes from the replica's own report, measured back from its end.
 */
export function logShape(log: RaftLog, lane: RaftLogLane, scale: LaneScale): BarShape | null {
  const gap = entriesGap(lane);
  if (gap === null) return null;
  const { raft } = lane;
  const isBound = lane.entries.kind === 'atMost';
  const ahead = raft && lane.role === 'leader' ? distance(raft.last, raft.committed) : 0;
  const end = ahead - gap;
  return {
    start: raft?.first == null || log.committed === null ? 0 : placeOf(scale, distance(raft.first, log.committed)),
    end: placeOf(scale, end),
    applied: raft && !isBound ? placeOf(scale, end - Math.max(0, distance(raft.last, raft.applied))) : null,
    isBound,
  };
}

/** Returns a replica's stream data bar, from its own first sequence to its position behind the leader's last. */
export function storeShape(log: RaftLog, lane: RaftLogLane, scale: LaneScale): BarShape | null {
  const gap = messagesGap(lane);
  if (gap === null || lane.state === null) return null;
  const leader = log.lanes.find(({ messages }) => messages.kind === 'leader')?.state;
  const isBound = lane.messages.kind === 'atMost' || lane.messages.kind === 'unwritten';
  return {
    start: leader ? placeOf(scale, distance(lane.state.firstSeq, leader.lastSeq)) : 0,
    end: placeOf(scale, -gap),
    applied: null,
    isBound,
  };
}

function distance(a: Count, b: Count): number {
  return approximate(subtract(a, b));
}
