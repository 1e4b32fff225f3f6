import type { DomainName, ServerName, StreamKey } from '#domain/base/ids.ts';
import { consumerReplicaCount } from '#domain/cluster/assembly/consumer-group.ts';
import type {
  ConsumerModel,
  MetaGroup,
  MetaPeer,
  ReplicaModel,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInLameDuck, isInService, isLate } from '#domain/cluster/model/presence.ts';
import { runsJetStream } from '#domain/cluster/model/standalone-servers.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { readinessOf } from '#domain/actions/evacuation/plan.ts';
import { isChanging } from '#domain/actions/preconditions/group.ts';
import type { Blocker } from './checklist.ts';

export interface BlockerOptions {
  /** Also require every replica to be in sync, as before restarting the next server. */
  readonly complete: boolean;
  /** Streams that are being moved on purpose, whose apparent problems are ignored. */
  readonly moving?: ReadonlySet<StreamKey>;
}

/** Lists a domain's blockers. Call only while the connection is live; nothing is known otherwise. */
export function blockersOf(cluster: EvacuationCluster, domain: DomainName, wanted: BlockerOptions): readonly Blocker[] {
  const meta = cluster.metas.find((one) => one.domain === domain);
  if (isStandalone(cluster, domain)) return [{ kind: 'standalone' }];
  return [...metaBlockers(meta, wanted), ...streamBlockers(cluster, domain, wanted)];
}

export function isStandalone({ metas, servers }: EvacuationCluster, domain: DomainName): boolean {
  const own = servers.filter((server) => server.domain === domain);
  return !metas.some((meta) => meta.domain === domain) && own.some(runsJetStream);
}

export function metaBlockers(meta: MetaGroup | undefined, { complete }: BlockerOptions): readonly Blocker[] {
  if (meta?.leadership.kind !== 'led') return [{ kind: 'noMetaLeader' }];
  const leaving = meta.peers.flatMap(({ server, presence }) =>
    server !== null && isInLameDuck(presence) ? [server] : [],
  );
  const notResponding = meta.peers.filter((peer) => !isInLameDuck(peer.presence) && !isPeerReady(peer, complete));
  const late = meta.peers.flatMap(({ server, presence }) => (server !== null && isLate(presence) ? [server] : []));
  const ghosts = meta.peers.filter(({ server, ghost }) => server === null || ghost);
  const { have, need, of } = meta.quorum;
  const names = notResponding.flatMap(({ server, ghost }): readonly ServerName[] =>
    server === null || ghost ? [] : [server],
  );
  return [
    ...(names.length > 0 ? [{ kind: 'silent', servers: names } as const] : []),
    ...(complete && late.length > 0 ? [{ kind: 'late', servers: late } as const] : []),
    ...(leaving.length > 0 ? [{ kind: 'leaving', servers: leaving } as const] : []),
    ...(ghosts.length > 0 ? [{ kind: 'ghosts', count: ghosts.length } as const] : []),
    ...(of > 2 && have !== null && have <= need ? [{ kind: 'noSpareVote', quorum: meta.quorum } as const] : []),
  ];
}

/** The mark reflects the leader's view: recently seen, with no Raft log lag. */
function isPeerReady({ presence, mark }: MetaPeer, complete: boolean): boolean {
  return isInService(presence) && (!complete || mark === 'ok');
}

export function streamBlockers(
  { streams, servers }: EvacuationCluster,
  domain: DomainName,
  wanted: BlockerOptions,
): readonly Blocker[] {
  const found: StreamsByBlocker = { stopped: [], notWhole: [], changing: [], unread: [] };
  const isOutdated = predatesStart(servers);
  for (const stream of streams) {
    if (stream.domain !== domain || wanted.moving?.has(stream.key) === true) continue;
    const kind = blockerKindOf(stream, wanted.complete);
    if (kind !== null) found[kind].push(stream);
    else if (wanted.complete && stream.offline === null && stream.replicas.some(isOutdated)) found.unread.push(stream);
  }
  return (['stopped', 'notWhole', 'changing', 'unread'] as const).flatMap((kind) =>
    found[kind].length > 0 ? [{ kind, streams: found[kind] }] : [],
  );
}

/** A consumer has a Raft group of its own, which can be behind while its stream's is not. Short-lived ones come and go. */
export function consumerBlockers(
  { servers, streams }: EvacuationCluster,
  all: readonly ConsumerModel[],
  domain: DomainName,
): readonly Blocker[] {
  const isOutdated = predatesStart(servers);
  const byKey = new Map(streams.map((stream) => [stream.key, stream]));
  const consumers = all.filter(({ stream: key, config, group, replicas, asOf }) => {
    const stream = byKey.get(key);
    if (stream?.domain !== domain || !isLasting({ config })) return false;
    const wanted = Math.min((config && consumerReplicaCount(config, stream)) ?? 0, stream.configuredReplicas ?? 0);
    if (group.leadership.kind !== 'led' || replicas.length < wanted) return true;
    return replicas.length > 1 && replicas.some(({ server, mark }) => mark !== 'ok' || isOutdated({ server, asOf }));
  });
  return consumers.length > 0 ? [{ kind: 'consumers', consumers }] : [];
}

/** A server can restart between two polls. What was reported before says nothing about its new process. */
export function predatesStart(servers: readonly ServerModel[]) {
  const starts = new Map<ServerName | null, number>(
    servers.map(({ name, upSince, isStartOutdated }) => [name, isStartOutdated ? Infinity : (upSince ?? 0)]),
  );
  return ({ server, asOf }: Pick<ReplicaModel, 'server' | 'asOf'>) => asOf !== null && asOf < (starts.get(server) ?? 0);
}

type StreamBlockerKind = 'stopped' | 'notWhole' | 'changing' | 'unread';
type StreamsByBlocker = Record<StreamBlockerKind, StreamModel[]>;

function blockerKindOf(stream: StreamModel, complete: boolean): StreamBlockerKind | null {
  // Its servers are too old to run it; restarting them with a newer version is the fix.
  if (stream.offline !== null) return null;
  switch (stream.health) {
    case 'noQuorum':
    case 'leaderless':
    case 'unreachable':
      return 'stopped';
    case 'electing':
    case 'reduced':
      return 'notWhole';
    case 'unknown':
      return 'unread';
    case 'healthy':
    case 'catchingUp':
      break;
  }
  if (isChanging(stream)) return 'changing';
  if (!complete) return null;
  switch (readinessOf(stream)) {
    case 'turn':
      return null;
    case 'unread':
      return 'unread';
    case 'changing':
      return 'changing';
    case 'noLeader':
    case 'incomplete':
      return 'notWhole';
  }
}
