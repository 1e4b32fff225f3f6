import type { RaftLog, RaftLogLane } from './raft-log.ts';

/** The log once it is no longer updated: keeps each replica's last position, and drops its lag. */
export function toStaleRaftLog(log: RaftLog): RaftLog {
  return { ...log, term: null, committed: null, rate: null, lanes: log.lanes.map(toStaleLane) };
}

function toStaleLane(lane: RaftLogLane): RaftLogLane {
  const role = lane.role === 'pending' || lane.role === 'single' ? lane.role : 'unknown';
  const unknown = { kind: 'unknown', why: 'noLeader' } as const;
  const presence = { kind: 'unknown' } as const;
  return { ...lane, role, presence, mark: 'unknown', entries: unknown, messages: unknown, catchUp: null, trend: null };
}
