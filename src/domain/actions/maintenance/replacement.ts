import { compareNames } from '#lib/compare-names.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { ConsumerModel, MetaPeer, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInService, isResponding } from '#domain/cluster/model/presence.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type { PeerTarget } from '#domain/actions/commands/command.ts';
import type { EvacuationCluster, StayReason } from '#domain/actions/evacuation/evacuation.ts';
import { ReplicaPlacer } from '#domain/actions/evacuation/replica-placer.ts';
import { damagedOn } from '#domain/actions/preconditions/group.ts';
import { isOn } from '#domain/actions/rules/server-loss.ts';
import { blockersOf, consumerBlockers } from './blockers.ts';
import type { Blocker } from './checklist.ts';
import { areAssetsRead } from './stop-impact.ts';

/** Where the replacement of a lost server stands. Nobody has to say what became of it: the cluster shows that. */
export type Replacement = { readonly stage: 'unknown' | 'noMetaLeader' } | AwayServer | Refill;

/** It is still a peer, and may return. */
export interface AwayServer {
  readonly stage: 'away';
  readonly domain: DomainName;
  readonly target: PeerTarget;
  /** Its replicated streams that no other server can take. An R1 stream is lost with it, wherever there is room. */
  readonly homeless: readonly HomelessStream[];
  /** The servers that can take the others. */
  readonly takers: readonly ServerName[];
  /** The durable consumers whose only replica it had, as far as they were seen. */
  readonly consumers: readonly ConsumerModel[];
  /** No other peer is away. Two empty replicas could outvote the one that has the data. */
  readonly isAlone: boolean;
}

export interface HomelessStream {
  readonly stream: StreamModel;
  readonly why: StayReason;
}

export interface Refill {
  readonly stage: 'refill' | 'done';
  /** `stray`: it runs, but is no peer. */
  readonly fate: 'back' | 'removed' | 'stray';
  readonly streams: RefillCount;
  readonly consumers: RefillCount;
  readonly blockers: readonly Blocker[];
  /** Streams that lack a replica which no server can take. */
  readonly homeless: readonly HomelessStream[];
}

interface RefillCount {
  readonly done: number;
  readonly of: number;
}

/** `name` may be the id of a peer whose name no server knows. */
export function replacementOf(
  cluster: EvacuationCluster,
  consumers: readonly ConsumerModel[],
  name: ServerName,
): Replacement {
  const ids: readonly (string | null)[] = [name, peerIdOf(name)];
  const isIt = (one: MetaPeer) => one.server === name || ids.includes(one.peer);
  const server = cluster.servers.find((one) => one.name === name || ids.includes(peerIdOf(one.name)));
  const own = cluster.metas.find(({ peers, domain }) => peers.some(isIt) || domain === server?.domain);
  // Once it is forgotten, nothing says which domain it was in.
  const metas = own ? [own] : cluster.metas;
  if (cluster.link !== 'live' || server?.presence.kind === 'unknown') return { stage: 'unknown' };
  if (metas.length === 0 || metas.some(({ leadership }) => leadership.kind !== 'led')) return { stage: 'noMetaLeader' };
  const peer = own?.peers.find(isIt);
  const isUp = server !== undefined && isResponding(server.presence);
  if (own && peer && !isUp) {
    const target: PeerTarget =
      peer.server === null && peer.peer !== null
        ? { kind: 'peer', id: peer.peer }
        : { kind: 'server', name: peer.server ?? name };
    const held = cluster.streams.filter(
      ({ replicas }) => replicas.length > 1 && replicas.some((replica) => isOn(replica, peer)),
    );
    const isOnlyThere = ({ config, replicas }: ConsumerModel) =>
      isLasting({ config }) && replicas.every((replica) => isOn(replica, peer));
    return {
      stage: 'away',
      domain: own.domain,
      target,
      consumers: consumers.filter(isOnlyThere),
      isAlone: own.peers.every((one) => one === peer || isInService(one.presence)),
      ...newHomes(cluster, held, name),
    };
  }
  const fate = isUp ? (peer ? 'back' : 'stray') : 'removed';
  return {
    fate,
    ...refillOf(
      cluster,
      consumers,
      metas.map(({ domain }) => domain),
      name,
    ),
  };
}

/** Where the replicas that leave `from` can go. */
export function newHomes({ servers }: EvacuationCluster, streams: readonly StreamModel[], from: ServerName) {
  const placer = new ReplicaPlacer(servers);
  const homeless: HomelessStream[] = [];
  const takers = new Set<ServerName>();
  for (const stream of streams) {
    const [taker] = placer.place(stream, from);
    if (taker === undefined) homeless.push({ stream, why: placer.stay(stream, from) });
    else takers.add(taker);
  }
  return { homeless, takers: [...takers].sort(compareNames) };
}

function refillOf(
  cluster: EvacuationCluster,
  all: readonly ConsumerModel[],
  domains: readonly DomainName[],
  name: ServerName,
): Omit<Refill, 'fate'> {
  const streams = cluster.streams.filter(({ domain }) => domains.includes(domain));
  const keys = new Set(streams.map(({ key }) => key));
  const consumers = all.filter(({ stream }) => keys.has(stream));
  const found = domains.flatMap((domain) => [
    ...blockersOf(cluster, domain, { complete: true }),
    ...consumerBlockers(cluster, consumers, domain),
  ]);
  // A damaged replica holds up no maintenance, but its stream is not fully replicated.
  const named = new Set(found.flatMap((one) => ('streams' in one ? one.streams : [])).map(({ key }) => key));
  const damaged = streams.filter((stream) => !named.has(stream.key) && damagedOn(stream).length > 0);
  const blockers: readonly Blocker[] =
    damaged.length === 0 ? found : [...found, { kind: 'notWhole', streams: damaged }];
  const behind = {
    streams: blockers.flatMap((one) => ('streams' in one ? one.streams : [])),
    consumers: blockers.flatMap((one) => ('consumers' in one ? one.consumers : [])),
  };
  const isRead = cluster.servers.every((server) => areAssetsRead(cluster, all, server.name));
  const keysBehind = new Set(behind.streams.map(({ key }) => key));
  const short = streams.filter(
    ({ key, replicas, configuredReplicas }) => keysBehind.has(key) && replicas.length < (configuredReplicas ?? 0),
  );
  return {
    stage: blockers.length === 0 && isRead ? 'done' : 'refill',
    streams: { done: streams.length - behind.streams.length, of: streams.length },
    consumers: { done: consumers.length - behind.consumers.length, of: consumers.length },
    blockers,
    homeless: newHomes(cluster, short, name).homeless,
  };
}
