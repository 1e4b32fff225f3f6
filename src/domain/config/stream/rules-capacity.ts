import { add, compare, subtract, type Count, type Limit } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { isKnownToHave, isKnownToLack } from '#domain/base/version.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import {
  limitsFor,
  type AccountLimits,
  type EditedStream,
  type Limits,
  type PlacementScope,
  type StreamContext,
} from './context.ts';
import type { StreamConfig } from './fields.ts';
import { previewPlacement } from './placement-preview.ts';
import type { StreamProblemCollector } from './problem-collector.ts';

/**
 * Checks server capacity and account limits. `config` is the effective configuration.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8194
 */
export function checkCapacity(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const { room, limits, edited, version } = context;
  // Older servers take the ! for a part of the tag, and find no server that has it.
  const excluded = config.placement?.tags.find((tag) => tag.startsWith('!'));
  if (excluded !== undefined && isKnownToLack(version, 'tagExclusion') && replicasToPlace(config, edited) !== null)
    problems.add('tagExclusionNotSupported', 'placement.tags', { tag: excluded });
  if (room !== null) {
    checkPlacement(config, room, edited, problems);
    if (edited !== null) checkMetaLeader(config, room, edited, problems);
  }
  if (limits !== null) checkAccount(config, limits, context, problems);
}

/**
 * How many servers must be found, and which already hold a replica; `null` if the update places none.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8478
 */
function replicasToPlace(config: StreamConfig, edited: EditedStream | null) {
  const replicas = Math.max(1, Number(config.replicas));
  if (edited === null) return { replicas, held: [] };
  const moves = config.placement !== null && !deepEqual(config.placement, edited.config.placement);
  if (moves) return { replicas, held: [] };
  const grows = replicas > edited.members.length && config.replicas !== edited.config.replicas;
  return grows ? { replicas: replicas - edited.members.length, held: edited.members } : null;
}

function checkPlacement(
  config: StreamConfig,
  room: PlacementScope,
  edited: EditedStream | null,
  problems: StreamProblemCollector,
): void {
  const choice = replicasToPlace(config, edited);
  // Another rule reports a replica count above the maximum.
  if (choice === null || room.fit.servers.size === 0 || config.replicas > maxStreamReplicas) return;
  const {
    sure,
    unresponsive: notResponding,
    unknown,
    cluster,
    candidates,
  } = previewPlacement(config, room, choice.held);
  if (sure >= choice.replicas) return;
  const quorum = Math.floor((choice.replicas + choice.held.length) / 2) + 1;
  const online = sure + choice.held.length;
  const parameters = { replicas: choice.replicas, fitting: sure, cluster: cluster ?? '' };
  if (sure + notResponding >= choice.replicas && online >= quorum) {
    problems.add('placementOnSilent', 'replicas', { ...parameters, silent: notResponding });
    return;
  }
  if (sure + notResponding + unknown >= choice.replicas && unknown > 0) {
    problems.add('placementUnknown', 'replicas', { ...parameters, unknown });
    return;
  }
  const kinds = new Set(candidates.flatMap(({ obstacles }) => obstacles.map(({ kind }) => kind)));
  const byTags = config.placement !== null && config.placement.tags.length > 0;
  const byRoom = kinds.has('noRoom');
  problems.add(
    'placementImpossible',
    [
      'replicas',
      ...(config.placement?.cluster ? (['placement.cluster'] as const) : []),
      ...(byTags ? (['placement.tags'] as const) : []),
      ...(byRoom ? (['maxBytes'] as const) : []),
    ],
    { ...parameters, obstacles: [...kinds] },
  );
}

/**
 * An update that reserves more is also checked against the meta leader's own storage, even if it holds no replica (2.10
 * to 2.15).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2408
 */
function checkMetaLeader(
  config: StreamConfig,
  room: PlacementScope,
  edited: EditedStream,
  problems: StreamProblemCollector,
): void {
  const leader = [...room.fit.servers.values()].find(
    ({ domain, metaRole }) => domain === room.domain && metaRole === 'leader',
  );
  const more = subtract(bytesOf(config), bytesOf(edited.config));
  if (leader === undefined || more <= 0) return;
  const free = unreserved(leader, config.storage);
  if (free === null || compare(more, free) <= 0) return;
  const rule = config.storage === 'memory' ? 'metaLeaderMemory' : 'metaLeaderStorage';
  problems.add(rule, 'maxBytes', { server: leader.name, free, needed: more });
}

function unreserved({ totals }: ServerModel, storage: StreamConfig['storage']): Count | null {
  if (totals === null) return null;
  const limit = storage === 'memory' ? totals.maxMemory : totals.maxStorage;
  const reserved = storage === 'memory' ? totals.reservedMemory : totals.reservedStorage;
  return limit === 'unlimited' || reserved === 'unlimited' ? null : subtract(limit, reserved);
}

/** Bytes reserved per replica. */
function bytesOf({ maxBytes }: Pick<StreamConfig, 'maxBytes'>): Count {
  return maxBytes === 'unlimited' || maxBytes <= 0 ? 0 : maxBytes;
}

export function checkAccount(
  config: StreamConfig,
  limits: Limits,
  context: StreamContext,
  problems: StreamProblemCollector,
): void {
  const own = limitsFor(limits, Number(config.replicas));
  if (own === null) {
    problems.add('accountHasNoTier', 'replicas', { replicas: config.replicas });
    return;
  }
  const alike = context.streams.filter(
    ({ name, config: other }) =>
      name !== config.name && (limits.kind === 'flat' || Number(other.replicas) === Number(config.replicas)),
  );
  const maxAllowed = positive(own.maxStreams);
  if (context.edited === null && maxAllowed !== null)
    problems.when(compare(alike.length, maxAllowed) >= 0, 'accountStreams', 'name', {
      streams: alike.length,
      most: maxAllowed,
    });
  const consumers = positive(own.maxConsumers);
  if (consumers !== null && config.maxConsumers !== 'unlimited')
    problems.when(compare(config.maxConsumers, consumers) > 0, 'accountConsumers', 'maxConsumers', { most: consumers });
  if (checkStreamBytes(config, own, problems))
    checkReservation(config, own, replicaCounter(config, limits, context), alike, problems);
}

/** Returns false if the stream alone is too large, or lacks a required size limit. */
function checkStreamBytes(config: StreamConfig, own: AccountLimits, problems: StreamProblemCollector): boolean {
  const bytes = bytesOf(config);
  const maxAllowed = positive(config.storage === 'memory' ? own.memoryMaxStreamBytes : own.storageMaxStreamBytes);
  const missing = own.maxBytesRequired && bytes === 0;
  const beyond = maxAllowed !== null && compare(bytes, maxAllowed) > 0;
  problems.when(missing, 'accountNeedsMaxBytes', 'maxBytes');
  problems.when(beyond, 'accountStreamBytes', 'maxBytes', { most: maxAllowed ?? 0 });
  return !missing && !beyond;
}

/** How often a stream's size counts against its account when `sent` is created or updated. */
export function replicaCounter(sent: StreamConfig, limits: Limits, { version }: Pick<StreamContext, 'version'>) {
  const countsEveryReplica = !isKnownToHave(version, 'ownReplicasUncounted');
  const miscountsOthers = isKnownToHave(version, 'otherReplicasMiscounted');
  return (stream: StreamConfig): number => {
    if (limits.kind === 'tiered' || (stream === sent && !countsEveryReplica)) return 1;
    const { replicas } = miscountsOthers ? sent : stream;
    return Math.max(1, Number(replicas));
  };
}

/**
 * Checks the total reservation of all streams.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L2488
 */
function checkReservation(
  config: StreamConfig,
  own: AccountLimits,
  times: (stream: StreamConfig) => number,
  alike: StreamContext['streams'],
  problems: StreamProblemCollector,
): void {
  const maxAllowed = config.storage === 'memory' ? own.maxMemory : own.maxStorage;
  if (maxAllowed === 'unlimited' || maxAllowed < 0) return;
  const needed = (one: StreamConfig) => BigInt(bytesOf(one)) * BigInt(times(one));
  const others = alike.map((other) => other.config).filter(({ storage }) => storage === config.storage);
  const reserved = others.reduce<Count>((sum, other) => add(sum, needed(other)), 0);
  // A stream without a size limit counts as one byte on creation.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L2490
  const mine = bytesOf(config) === 0 ? 1 : needed(config);
  if (compare(add(reserved, mine), maxAllowed) <= 0) return;
  const isMiscounted = others.some((other) => bytesOf(other) > 0 && times(other) > Math.max(1, Number(other.replicas)));
  const rule = config.storage === 'memory' ? 'accountMemory' : 'accountStorage';
  problems.add(isMiscounted ? 'accountMiscounted' : rule, ['maxBytes', 'replicas'], {
    reserved,
    needed: needed(config),
    most: maxAllowed,
  });
}

/** In account limits, 0 or less means no limit. */
function positive(limit: Limit): Count | null {
  return limit === 'unlimited' || limit <= 0 ? null : limit;
}
