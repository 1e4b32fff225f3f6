import type { ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { GroupFacts, PeerFacts } from '#domain/replies/raft.ts';
import type { ListedAsset } from '#domain/cluster/facts/api-facts.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { RaftGroup, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import { contactOf, logFollowerMark } from '#domain/cluster/model/marks.ts';
import { isNotResponding, isResponding } from '#domain/cluster/model/presence.ts';
import { leadershipOf, type LeaderClaim } from '#domain/cluster/raft/leadership.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import { contactStatus, lastingLogStatus, logStatus } from '#domain/cluster/raft/replica-status.ts';
import { withNames } from '#domain/cluster/assembly/peer-names.ts';
import { isSinceReturn, presenceIn, type AssemblyContext } from '#domain/cluster/assembly/server-snapshots.ts';
import { claimsLeadership } from '#domain/cluster/assembly/stream-record.ts';

type Grouped = ListedAsset<{ readonly group: GroupFacts | null }>;

/** The Raft group of a stream or consumer, by its leader's report and by which servers respond. */
export interface ListedGroup {
  readonly group: RaftGroup;
  /** Without the state of any store. */
  readonly replicas: readonly ReplicaModel[];
  /** Nothing of it answers clients. */
  readonly isLost: boolean;
}

export interface ListedGroupInput {
  readonly asset: Grouped;
  readonly configured: number | null;
  /** Its servers at an earlier visit. */
  readonly remembered?: readonly ServerName[] | undefined;
  /** The API has failed to confirm the report for too long. */
  readonly isOutdated: boolean;
  readonly previous: Pick<ListedGroup, 'group' | 'replicas'> | undefined;
}

/** Longer than an election, or than a new asset takes to answer (ms). */
const longAbsence: DurationMs = 12_000;

export function listedHolders(
  { report, missing }: Grouped,
  remembered: readonly ServerName[] = [],
): readonly ServerName[] {
  if (missing !== null && missing.holders.length > 0) return missing.holders;
  const group = report?.detail.group;
  if (!group) return remembered;
  return [group.leader, ...group.replicas.map(({ name }) => name)].filter((name) => name !== null);
}

export function listedGroup(context: AssemblyContext, input: ListedGroupInput): ListedGroup {
  const { asset, configured, isOutdated, previous } = input;
  const { report, missing, askedAt } = asset;
  const reported = withNames(report?.detail.group ?? null, context.peerNames);
  const claim = missing === null && !isOutdated ? claimOf(context, asset, configured) : null;
  const replicas = peersOf(input, reported).map((peer, _, all) =>
    replicaOf(context, peer, claim, all.length === 1 && (configured ?? 1) === 1, previous),
  );
  const voters = replicas.filter(({ role }) => role !== 'pending');
  const of = Math.max(voters.length, claim === null ? (configured ?? 1) : 1);
  const isCounted = context.live && voters.length === of && voters.every(({ presence }) => presence.kind !== 'unknown');
  const have = isCounted ? voters.filter(({ presence }) => isResponding(presence)).length : null;
  const quorum = { have, need: quorumOf(of), of };
  const isLongMissing = missing !== null && askedAt - missing.since >= longAbsence;
  const isLost =
    context.live && (have === 0 || missing?.offline != null || (isLongMissing && (of === 1 || have === null)));
  // A peer that says that there is no leader needs no count of the others.
  const isLeaderless = missing === null && reported?.leader === null;
  const isJudged = isOutdated ? have !== null && have < quorum.need : claim !== null || of > 1;
  const leadership = leadershipOf({
    claim,
    known: context.live && !isLost && isJudged,
    quorum: isLeaderless ? { ...quorum, have: have ?? of } : quorum,
    reportedLeader: reported?.leader ?? null,
    lostAt: (last) => localMs(Math.max(missing?.since ?? askedAt, awayFrom(context, last))),
    previous: previous?.group.leadership,
  });
  const desired = claim === null ? null : (reported?.desired ?? null);
  return { group: { name: reported?.raftGroup ?? null, leadership, quorum, desired }, replicas, isLost };
}

/** A report may be much older than the loss of the leader that it names. */
function awayFrom({ snapshots }: AssemblyContext, leader: ServerName | null): number {
  const server = leader === null ? undefined : snapshots.get(leader);
  return (server?.presence.kind === 'silent' ? server.presence.since : server?.missedAt) ?? -Infinity;
}

function claimOf({ snapshots }: AssemblyContext, { report }: Grouped, configured: number | null): LeaderClaim | null {
  const group = report?.detail.group;
  const leader = group?.leader ? snapshots.get(group.leader) : undefined;
  if (!report || !group || !leader?.responding || !isSinceReturn(leader, report.stamp)) return null;
  const claim = { server: leader.name, since: group.leaderSince, at: report.stamp.at };
  return claimsLeadership(leader.name, group, configured) ? claim : null;
}

interface ListedPeer {
  readonly server: ServerName | null;
  readonly row: PeerFacts | null;
}

/** Sorted by name, with unnamed peers last. */
function peersOf({ asset, remembered }: ListedGroupInput, reported: GroupFacts | null): readonly ListedPeer[] {
  const rows = reported?.replicas ?? [];
  const names = new Set([...listedHolders(asset, remembered), ...rows.flatMap(({ name }) => name ?? [])]);
  return [
    ...[...names].sort().map((server) => ({ server, row: rows.find(({ name }) => name === server) ?? null })),
    ...rows.filter(({ name }) => name === null).map((row) => ({ server: null, row })),
  ];
}

function replicaOf(
  context: AssemblyContext,
  { server, row }: ListedPeer,
  claim: LeaderClaim | null,
  isSingle: boolean,
  previous: ListedGroupInput['previous'],
): ReplicaModel {
  const presence = presenceIn(context, server);
  const asOf = claim?.at ?? null;
  const common = { server, peer: row?.peer ?? null, presence, state: null, asOf };
  if (claim !== null && claim.server === server) {
    const role = isSingle ? 'single' : 'leader';
    return {
      ...common,
      role,
      contact: { kind: 'self' },
      log: { kind: 'leader' },
      store: { kind: 'leader' },
      mark: 'ok',
    };
  }
  // Only a leader's rows mean anything.
  const known = previous?.replicas.find((one) => one.server === server);
  // That a server was out of contact while it was down says nothing of it once it is back.
  const wasAway =
    known !== undefined && (isNotResponding(known.presence) || (known.role === 'unknown' && known.asOf === asOf));
  const isOutdated = wasAway && isResponding(presence) && contactStatus(row).kind !== 'fresh';
  const told = isOutdated ? null : claim && row;
  const contact = contactOf(presence, told, asOf);
  const log = lastingLogStatus({ log: logStatus(told, isResponding(presence), false), asOf }, known);
  const role = told ? (told.pending ? 'pending' : 'follower') : isSingle ? 'single' : 'unknown';
  return {
    ...common,
    role,
    contact,
    log,
    store: { kind: 'unknown' },
    mark: logFollowerMark(presence, contact, log, told),
  };
}

/** Of its latest report, unless no responding server has the asset. */
export function listedStamp({ quorum }: RaftGroup, asset: ListedAsset<unknown> | undefined): Stamp | undefined {
  return asset?.missing === null && quorum.have !== 0 ? asset.report?.stamp : undefined;
}
