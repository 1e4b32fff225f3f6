import { compareNames } from '#lib/compare-names.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { lacksMessages } from '#domain/cluster/model/marks.ts';
import type { RaftLog, RaftLogLane, RaftLogSource } from './raft-log.ts';
import { predatesRaftz, supportsRaftz } from './raftz-support.ts';
import { entriesBehind, messagesBehind, writeRate, type FollowerReports, type LeaderReports } from './replica-lag.ts';
import { raftPosition, raftReport, storeReport } from './replica-reports.ts';

/** The Raft log of a stream's group, as of a model. Pure. `null` if the stream does not exist. */
export function assembleRaftLog(facts: ClusterFacts, model: ClusterModel, key: StreamKey): RaftLog | null {
  const stream = model.streams.get(key);
  if (!stream) return null;
  const leader = leaderOf(facts, model, stream);
  const lanes = stream.replicas.map((replica) => laneOf(facts, model, stream, replica, leader));
  const node = leader?.raft?.node;
  return {
    stream: key,
    group: stream.group.name,
    source: sourceOf(facts, model, stream, lanes),
    term: node?.term ?? null,
    committed: node?.committed ?? null,
    rate: writeRate(leader),
    lanes: lanes.sort(byRank),
  };
}

/** The leader with its own reports; `null` if it has not reported its store, which the comparison needs. */
function leaderOf(facts: ClusterFacts, model: ClusterModel, stream: StreamModel): LeaderReports | null {
  const { leadership } = stream.group;
  if (leadership.kind !== 'led') return null;
  const store = storeReport(facts, stream, leadership.by);
  if (!store) return null;
  const { stamp, position } = store;
  // The offset from the leader's clock to the browser's.
  const shift = position.time - stamp.time;
  const since = leadership.since === null ? null : localMs(leadership.since + shift);
  const raft = raftReport(facts, stream, leadership.by, true, model.now);
  return { server: leadership.by, since, store, raft: raft?.node.state === 'leader' ? raft : null };
}

function laneOf(
  facts: ClusterFacts,
  model: ClusterModel,
  stream: StreamModel,
  replica: ReplicaModel,
  leader: LeaderReports | null,
): RaftLogLane {
  const { server, peer, role, presence, mark } = replica;
  const responding = presence.kind === 'answering';
  const raft = raftReport(facts, stream, server, responding, model.now);
  const store = storeReport(facts, stream, server);
  const common = {
    server,
    peer,
    role,
    presence,
    mark,
    ...(lacksMessages(replica) && { lacksMessages: true as const }),
    raft: raft && raftPosition(raft),
    state: store?.detail.state ?? replica.state,
    asOf: store?.stamp.at ?? replica.asOf,
  };
  if (leader && server === leader.server)
    return { ...common, entries: { kind: 'leader' }, messages: { kind: 'leader' }, catchUp: null, trend: null };
  if (!leader) {
    const unknown = { kind: 'unknown', why: 'noLeader' } as const;
    return { ...common, entries: unknown, messages: unknown, catchUp: null, trend: null };
  }
  const even = replica.log.kind === 'even' && replica.contact.kind === 'fresh';
  const follower: FollowerReports = { responding, log: replica.log, even, store, raft };
  return { ...common, entries: entriesBehind(leader, follower, server), ...messagesBehind(leader, follower) };
}

function sourceOf(
  facts: ClusterFacts,
  model: ClusterModel,
  stream: StreamModel,
  lanes: readonly RaftLogLane[],
): RaftLogSource {
  if (lanes.some(({ raft, presence }) => raft !== null && presence.kind === 'answering')) return { kind: 'raftz' };
  // Servers before 2.10 do not report group names, so check the version first.
  if (!supportsRaftz(model)) return { kind: 'jsz', why: predatesRaftz(model) ? 'tooOld' : 'notAnswered' };
  if (stream.group.name === null) return { kind: 'jsz', why: 'noGroup' };
  const asked = facts.rounds.get('raft')?.[0];
  const recently = asked && model.now - asked.endedAt <= 10_000;
  return { kind: 'jsz', why: recently ? 'notAnswered' : 'waiting' };
}

function byRank(a: RaftLogLane, b: RaftLogLane): number {
  const rank = ({ role }: RaftLogLane) => (role === 'leader' || role === 'single' ? 0 : 1);
  return rank(a) - rank(b) || compareNames(nameOf(a), nameOf(b));
}

/** Unnamed peers come last. */
const nameOf = ({ server, peer }: RaftLogLane) => server ?? `\uffff${peer ?? ''}`;
