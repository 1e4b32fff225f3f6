import type { ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { currentListing } from '#domain/cluster/facts/listing.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { FindingCandidate, FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { countingReports, restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { about, isAway, isDetached, serverCauses, serversAway, serversOf } from './assets.ts';
import { Suspects, type Some } from './suspects.ts';

type Kind = 'streamUnreachable' | 'streamNoQuorum' | 'streamLeaderless' | 'streamReduced';

interface Member {
  readonly asset: StreamModel;
  readonly kind: Kind;
  /** The servers at fault. */
  readonly servers: readonly ServerName[];
  /** Some of them are down or leaving, as opposed to responding without taking part. */
  readonly isDown: boolean;
}

/** While all its servers respond, a stream that is being created, deleted or recovered looks broken for a moment. */
const settlingTime: DurationMs = 20_000;

/**
 * Streams that are unavailable, or that lack a replica because of a server. There is one finding for each kind of loss
 * and set of servers at fault, which lasts from a server's death until it has rejoined all its groups.
 */
export function streamAvailability(): FindingRule {
  const suspects = new Suspects<Member>();
  return (input) => {
    const { model } = input;
    const restarted = restartedServers(input);
    for (const stream of model.streams.values()) {
      if (stream.health === 'healthy' || stream.health === 'catchingUp') continue;
      const member = judge(model, stream);
      if (member?.kind === 'streamNoQuorum' && mayHaveQuorum(input, stream)) suspects.keep(stream.key);
      else if (member !== null && (suspects.isConfirmed(stream.key) || !isExcused(member, restarted))) {
        const { kind, servers, isDown } = member;
        const id = `${kind}:${stream.domain}:${servers.join(',')}`;
        // The model has waited for an election before it calls a stream leaderless or unavailable.
        const holdFor = isDown || kind === 'streamLeaderless' || kind === 'streamUnreachable' ? 0 : settlingTime;
        suspects.add(model, { key: stream.key, id, member, holdFor, asOf: stream.asOf });
      } else if (stream.health === 'unknown' || stream.health === 'electing') suspects.keep(stream.key);
    }
    return suspects.results((members) => describe(model, members));
  };
}

function judge(model: ClusterModel, asset: StreamModel): Member | null {
  const kind = kindOf(asset);
  if (kind === null) return null;
  const voters = asset.replicas.filter(({ role }) => role !== 'pending');
  const away = voters.filter(isAway);
  const faulty = away.length > 0 ? away : voters.filter((replica) => isAbsent(kind, replica));
  // Fewer peers than configured, and nothing else.
  if (kind === 'streamReduced' && faulty.length === 0) return null;
  const isLocated = voters.length > 0 && faulty.every(({ server }) => server !== null);
  const servers = isLocated ? serversOf(faulty) : serversAway(model, asset.domain);
  return { asset, kind, servers, isDown: !isLocated || away.length > 0 };
}

function kindOf({ health, offline, group, replicas }: StreamModel): Kind | null {
  if (health === 'unreachable') return offline === null ? 'streamUnreachable' : null;
  if (health === 'noQuorum') return 'streamNoQuorum';
  if (health === 'leaderless') return 'streamLeaderless';
  if (health === 'reduced') return 'streamReduced';
  return group.leadership.kind === 'led' && replicas.some(isDetached) ? 'streamReduced' : null;
}

/** Its server responds, but does not have the stream or is out of contact with the leader. */
function isAbsent(kind: Kind, replica: ReplicaModel): boolean {
  if (kind === 'streamLeaderless' || replica.presence.kind !== 'answering') return false;
  return isDetached(replica) || (replica.state === null && replica.contact.kind !== 'fresh');
}

/**
 * A server that has just returned lists no streams at first. If it has not been polled since another one left, it may
 * well have rejoined.
 */
function mayHaveQuorum({ facts }: RuleInput, { replicas, account, group }: StreamModel): boolean {
  const leftAt = Math.max(...replicas.map(awaySince));
  const unread = replicas.filter(({ server, role, presence, state, contact }) => {
    if (server === null || role === 'pending' || !isInService(presence)) return false;
    const own = state === null && contact.kind !== 'fresh' ? facts.servers.get(server) : undefined;
    const listing = own ? currentListing(own, account) : null;
    return listing !== null && listing.stamp.at < leftAt;
  });
  return unread.length > 0 && (group.quorum.have ?? 0) + unread.length >= group.quorum.need;
}

function awaySince({ presence }: ReplicaModel): number {
  if (presence.kind === 'silent') return presence.since;
  return (presence.kind === 'answering' ? presence.leaving?.since : null) ?? -Infinity;
}

/** A restarted server has time to rejoin a group that works without it. */
function isExcused({ asset, kind, servers, isDown }: Member, restarted: ReadonlySet<ServerName>): boolean {
  if (kind !== 'streamReduced' || isDown) return false;
  const counting = serversOf(countingReports(asset.replicas, asset.group.quorum.of, restarted));
  return !servers.some((server) => counting.includes(server));
}

function describe(model: ClusterModel, members: Some<Member>): Omit<FindingCandidate, 'id'> {
  const [{ asset, kind, servers, isDown }] = members;
  const { have, need, of } = asset.group.quorum;
  const involved = servers.length > 0 ? servers : members.flatMap((member) => serversOf(member.asset.replicas));
  const fragile = members.filter((member) => member.asset.spare === 0).length;
  const since = silentSince(model, servers);
  return {
    code: kind === 'streamReduced' && !isDown ? 'replicaDetached' : kind,
    severity: kind === 'streamReduced' ? 'P2' : 'P1',
    ...about(model, members, { servers, have: have ?? 0, need, of, fragile }),
    causedBy: serverCauses(model, involved),
    ...(since !== null && kind !== 'streamLeaderless' ? { since } : {}),
  };
}

/** When the last of them stopped responding. */
function silentSince(model: ClusterModel, servers: readonly ServerName[]): LocalMs | null {
  const times = servers.flatMap((name) => {
    const presence = model.servers.get(name)?.presence;
    return presence?.kind === 'silent' ? [presence.since] : [];
  });
  return times.length === 0 ? null : localMs(Math.max(...times));
}
