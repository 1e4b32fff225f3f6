/** Who may take over from a leader. Every step-down that Conclave makes chooses here. */
import type { ServerName } from '#domain/base/ids.ts';
import type { MetaGroup, ReplicaModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { LeaderChange, UnfitPeer } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { damagedOn, leaderOf, type ReplicatedAsset } from './group.ts';

type Servers = ReadonlyMap<ServerName, ServerModel>;

/** The followers that could win an election, because they are in service and their leader sees them. */
export interface Succession {
  /** Those that can serve as soon as they are elected. */
  readonly fit: readonly ServerName[];
  /** The fit ones without a finding that makes them a poor leader, or all fit ones if each has such a finding. */
  readonly best: readonly ServerName[];
  readonly unfit: readonly UnfitPeer[];
}

/** Of a stream, or of one of its consumers. A consumer's leader delivers from the stream's replica on its own server. */
export function successionOf(servers: Servers, stream: StreamModel, group: ReplicatedAsset = stream): Succession {
  const followers = group.replicas.flatMap((replica) => {
    const { server, role, presence, contact } = replica;
    const isSeen = contact.kind === 'fresh' || contact.kind === 'late';
    if (server === null || role !== 'follower' || !isInService(presence) || !isSeen) return [];
    const data = stream.replicas.find((one) => one.server === server);
    return [{ server, why: flawOf([replica, data ?? replica], servers.get(server)) }];
  });
  return divide(servers, followers);
}

export function metaSuccessionOf(servers: Servers, { peers, leadership }: MetaGroup): Succession {
  const followers = peers.flatMap(({ server, contact, log }) => {
    const own = server === null ? undefined : servers.get(server);
    if (own === undefined || (leadership.kind === 'led' && leadership.by === server)) return [];
    if (!isInService(own.presence) || contact.kind === 'lost') return [];
    const isBehind = log.kind === 'behind' && log.lasting;
    return [{ server: own.name, why: flawOf([], own) ?? (isBehind ? ('behind' as const) : null) }];
  });
  return divide(servers, followers);
}

/** The gravest reason why a server with these replicas should not lead. */
function flawOf(replicas: readonly ReplicaModel[], server: ServerModel | undefined): UnfitPeer['why'] | null {
  if (replicas.some(({ isDamaged, isBeingVerified }) => isDamaged && !isBeingVerified)) return 'damaged';
  if (server?.granted !== undefined) return 'stopping';
  if (replicas.some(({ store }) => store.kind === 'behind' && store.catchUp !== null)) return 'catchingUp';
  if (server?.cutOffFrom !== undefined) return 'cutOff';
  const isBehind = ({ store, log, mark }: ReplicaModel) => mark === 'busy' && [store.kind, log.kind].includes('behind');
  return replicas.some(isBehind) ? 'behind' : null;
}

function divide(
  servers: Servers,
  followers: readonly { readonly server: ServerName; readonly why: UnfitPeer['why'] | null }[],
): Succession {
  const fit = followers.flatMap(({ server, why }) => (why === null ? [server] : []));
  const good = fit.filter((name) => servers.get(name)?.isPoorLeader !== true);
  const unfit = followers.flatMap(({ server, why }) => (why === null ? [] : [{ server, why }]));
  return { fit, best: good.length > 0 ? good : fit, unfit };
}

/** Why no follower, or not the preferred one, may take over. */
export function successionRefusal({ fit, unfit }: Succession, preferred: ServerName | null): RefusalReason | null {
  const flaws = unfit.filter(({ server }) => preferred === null || server === preferred).map(({ why }) => why);
  if (preferred === null ? fit.length > 0 : fit.includes(preferred)) return null;
  // An election can be the repair of these two, so it is allowed even if nobody better is there.
  if (preferred === null && flaws.some((why) => why === 'behind' || why === 'cutOff')) return null;
  if (flaws.includes('damaged')) return 'successorDamaged';
  if (flaws.includes('stopping')) return 'granted';
  return preferred !== null && fit.length > 0 ? 'preferredUnfit' : 'noOtherMember';
}

/**
 * What a step-down does. If nobody has named a successor and the servers might pick a bad one, Conclave names one. Where it
 * cannot, the plan lists the unfit peers that may win.
 */
export function leaderChangeOf(
  { fit, best, unfit }: Succession,
  preferred: ServerName | null,
  canChoose: boolean,
): LeaderChange {
  const change = { kind: 'leaderChanges', candidates: fit } as const;
  const [chosen] = best;
  if (preferred !== null || (unfit.length === 0 && best.length === fit.length)) return change;
  if (canChoose && chosen !== undefined) return { ...change, chosen };
  return unfit.length > 0 ? { ...change, mayElect: unfit } : change;
}

/**
 * Why the stream's peers must not change. New replicas are copied from the leader's. If the leader's own replica may go, the
 * servers choose the next leader.
 */
export function damageRefusal(stream: StreamModel, mayTakeLeader = false): RefusalReason | null {
  const damaged = damagedOn(stream);
  const leader = leaderOf(stream);
  if (leader !== null && damaged.includes(leader)) return 'leaderDamaged';
  return mayTakeLeader && damaged.length > 0 ? 'successorDamaged' : null;
}
