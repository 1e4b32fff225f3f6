/*
 * A stop concerns only the meta group and the groups with a replica on the server. For each of them, the other peers decide:
 *
 * - If a quorum of them is in sync and intact, the group goes on, whatever the state of the server's own replica.
 * - If all of them are in sync and still too few, as with R1, R2 or a damaged replica, waiting cannot help. The group is then
 *   a cost of the stop, which a person can accept (see `stop-impact.ts`).
 * - Otherwise a peer is away or behind. That is a blocker, which nobody can accept.
 */
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { timeToForm } from '#domain/cluster/assembly/coming-and-going.ts';
import { consumerReplicaCount } from '#domain/cluster/assembly/consumer-group.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import type {
  ConsumerModel,
  MetaGroup,
  ReplicaModel,
  ServerHealth,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { Cut } from '#domain/cluster/model/usable-votes.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { isChanging, type ReplicatedAsset } from '#domain/actions/preconditions/group.ts';
import { isStandalone, metaBlockers, predatesStart } from './blockers.ts';
import { namedConsumer, namedStream, type Blocker } from './checklist.ts';
import { routeBlockers } from './route-blockers.ts';
import { unhealthyAmong } from './self-reported-health.ts';
import { hasKeptUp, type WriteMarks } from './write-marks.ts';

export interface StopScene {
  readonly cluster: EvacuationCluster;
  readonly consumers: readonly ConsumerModel[];
  readonly marks: WriteMarks;
  readonly stalledRoutes: readonly Cut[];
  /** The open findings that make a server or a stream's replicas unreliable, each with all its subjects. */
  readonly unreliable: readonly { readonly finding: Finding; readonly subjects: readonly FindingSubject[] }[];
  readonly now: LocalMs;
}

export interface GroupJudgement {
  readonly blockers: readonly Blocker[];
  /** What is wrong with other servers, although every group can do without them. */
  readonly remarks: readonly Blocker[];
}

export function judgeGroups(facts: StopScene, server: ServerModel): GroupJudgement {
  const { cluster } = facts;
  if (isStandalone(cluster, server.domain)) return { blockers: [{ kind: 'standalone' }], remarks: [] };
  const meta = cluster.metas.find(({ domain }) => domain === server.domain);
  const others = cluster.servers.filter(
    ({ name, domain, presence }) => name !== server.name && domain === server.domain && isInService(presence),
  );
  const streams = cluster.streams.filter(
    (stream) => stream.offline === null && concerns(stream, server.name) && !isSplitPair(stream),
  );
  const unhealthy = others.filter((other) => reportsTrouble(other, streams));
  const aboutOthers = facts.unreliable.filter(({ subjects }) => others.some(({ name }) => namesServer(subjects, name)));
  const reliable = others.filter(
    (other) =>
      !unhealthy.includes(other) &&
      !other.isDisabled &&
      !aboutOthers.some(({ subjects }) => namesServer(subjects, other.name)),
  );
  const scene = { ...facts, server: server.name, reliable: new Set(reliable.map(({ name }) => name)) };

  const ofPeers = metaBlockers(meta && withoutPeer(meta, server.name), { complete: true });
  const isCause = ({ kind }: Blocker) => kind !== 'late' && kind !== 'noMetaLeader';
  const causes = [...ofPeers.filter(isCause), ...unhealthyAmong(unhealthy), ...aboutOthers.map(blockerOf)];
  const ofGroups = [...streamBlockers(scene, streams), ...consumerBlockers(scene, streams)];
  // A group that is short only of reliable servers is in sync, and is not listed as if it were not.
  const inService = { ...scene, reliable: new Set(others.map(({ name }) => name)) };
  const listed =
    reliable.length === others.length
      ? ofGroups
      : [...streamBlockers(inService, streams), ...consumerBlockers(inService, streams)];
  const isMetaShort = meta?.leadership.kind === 'led' && !metaHolds(scene, meta);
  const isShort = isMetaShort || ofGroups.length > 0;
  const unexplained = isMetaShort && causes.length === 0 ? [{ kind: 'noSpareVote', quorum: meta.quorum } as const] : [];
  const blockers = [
    ...routeBlockers(cluster.servers, facts.stalledRoutes, server),
    ...ofPeers.filter((one) => !isCause(one)),
    ...(isShort ? [...causes, ...unexplained, ...(causes.length > 0 ? listed : ofGroups)] : []),
    ...facts.unreliable.filter(({ subjects }) => namesStream(subjects, streams)).map(blockerOf),
  ];
  return { blockers, remarks: isShort ? [] : causes };
}

interface Scene extends StopScene {
  readonly server: ServerName;
  /** The other servers that a quorum may depend on. */
  readonly reliable: ReadonlySet<ServerName>;
}

const blockerOf = ({ finding }: { readonly finding: Finding }): Blocker => ({ kind: 'finding', finding });

function namesServer(subjects: readonly FindingSubject[], name: ServerName): boolean {
  return subjects.some((subject) => subject.kind === 'server' && subject.server === name);
}

function namesStream(subjects: readonly FindingSubject[], streams: readonly StreamModel[]): boolean {
  const named = new Set<StreamKey | null>(
    subjects.map((subject) => (subject.kind === 'stream' ? subject.stream : null)),
  );
  return streams.some(({ key }) => named.has(key));
}

function concerns({ replicas, group }: StreamModel, name: ServerName): boolean {
  return replicas.some(({ server }) => server === name) || group.desired?.replicas.includes(name) === true;
}

/** An R2 stream whose replicas cannot reach each other stops anyway, and a restart may be the repair of their route. */
function isSplitPair({ replicas }: StreamModel): boolean {
  return replicas.length === 2 && replicas.every(({ cutOffFrom, presence }) => cutOffFrom && isInService(presence));
}

/** A server also calls itself unhealthy for streams that this stop does not concern, and for consumers that are just starting. */
function reportsTrouble({ health }: ServerModel, streams: readonly StreamModel[]): boolean {
  if (health === null || health.ok) return false;
  const matters = ({ account, stream, consumer }: ServerHealth['errors'][number]) =>
    stream === null || (consumer === null && streams.some((one) => one.account === account && one.name === stream));
  return health.errors.length === 0 || health.errors.some(matters);
}

function withoutPeer(meta: MetaGroup, name: ServerName): MetaGroup {
  return { ...meta, peers: meta.peers.filter(({ server }) => server !== name) };
}

function metaHolds({ server, reliable }: Scene, meta: MetaGroup): boolean {
  const { peers } = withoutPeer(meta, server);
  const ready = peers.filter((peer) => peer.server !== null && reliable.has(peer.server) && peer.mark === 'ok');
  return ready.length >= meta.quorum.need || ready.length === peers.length;
}

interface Expectation {
  readonly isInSync: (replica: ReplicaModel) => boolean;
  /** The configured number of replicas. */
  readonly wanted: number;
}

function holds(
  { server, reliable }: Scene,
  { group, replicas }: ReplicatedAsset,
  { isInSync, wanted }: Expectation,
): boolean {
  const others = replicas.filter((replica) => replica.server !== server);
  const present = others.filter((one) => one.server !== null && reliable.has(one.server) && one.role !== 'pending');
  const intact = present.filter((replica) => !replica.isDamaged && isInSync(replica));
  const damaged = present.filter(({ isDamaged }) => isDamaged);
  const isAllThere = intact.length + damaged.length === others.length && replicas.length >= wanted;
  return intact.length >= group.quorum.need || isAllThere;
}

/**
 * A group that is being created holds nothing yet, and so needs only its votes. If it seems to lack one, the next poll tells
 * whether that is its size.
 */
function canSpareVote({ group: { quorum } }: ReplicatedAsset): boolean {
  return quorum.have === quorum.of && quorum.of > quorum.need;
}

function isForming({ now }: Scene, { clockShift }: StreamModel, { created, delivered }: ConsumerModel): boolean {
  return delivered.consumerSeq === 0 && created !== null && Math.abs(now - (created + clockShift)) < timeToForm;
}

/** What the server itself leads is then unknown. */
function hasMissedPoll({ role, state, store }: ReplicaModel): boolean {
  return role === 'follower' && state !== null && (store.kind === 'unknown' || store.kind === 'atMost');
}

function streamBlockers(scene: Scene, streams: readonly StreamModel[]): readonly Blocker[] {
  const isOutdated = predatesStart(scene.cluster.servers);
  const kindOf = (stream: StreamModel) => {
    const { health, replicas, key } = stream;
    if (health === 'noQuorum' || health === 'leaderless' || health === 'unreachable') return 'stopped';
    if (stream.source !== 'reported' || replicas.some((one) => isInService(one.presence) && isOutdated(one)))
      return 'unread';
    if (isChanging(stream)) return 'changing';
    if (replicas.some((one) => one.server === scene.server && hasMissedPoll(one))) return 'unread';
    const isNew = stream.flux === 'coming';
    if (isNew ? !canSpareVote(stream) : stream.group.leadership.kind === 'unknown') return 'unread';
    const isInSync = (replica: ReplicaModel) =>
      isNew || (replica.mark === 'ok' && hasKeptUp(scene.marks, key, replica));
    if (holds(scene, stream, { isInSync, wanted: stream.configuredReplicas ?? 0 })) return null;
    return health === 'unknown' ? 'unread' : 'notWhole';
  };
  const kinds = streams.map(kindOf);
  return (['stopped', 'notWhole', 'changing', 'unread'] as const).flatMap((kind) => {
    const found = streams.filter((_, at) => kinds[at] === kind);
    return found.length > 0 ? [{ kind, streams: found.map(namedStream) }] : [];
  });
}

function consumerBlockers(scene: Scene, streams: readonly StreamModel[]): readonly Blocker[] {
  const isOutdated = predatesStart(scene.cluster.servers);
  const byKey = new Map(streams.map((stream) => [stream.key, stream]));
  const found = scene.consumers.filter((consumer) => {
    const { config, replicas, asOf } = consumer;
    const stream = byKey.get(consumer.stream);
    if (!stream || !isLasting(consumer) || !replicas.some(({ server }) => server === scene.server)) return false;
    const isNew = isForming(scene, stream, consumer) && canSpareVote(consumer);
    // Its configuration will tell whether it is short-lived.
    if (!isNew && config === null && isForming(scene, stream, consumer)) return true;
    const isInSync = ({ server, mark }: ReplicaModel) => isNew || (mark === 'ok' && !isOutdated({ server, asOf }));
    const wanted = Math.min((config && consumerReplicaCount(config, stream)) ?? 0, stream.configuredReplicas ?? 0);
    return !holds(scene, consumer, { isInSync, wanted: isNew ? 0 : wanted });
  });
  return found.length > 0 ? [{ kind: 'consumers', consumers: found.map(namedConsumer) }] : [];
}
