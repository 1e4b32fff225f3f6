import { compare, type Count } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import { durationNs, goDuration, millisecond, second } from '#domain/config/schema/duration.ts';
import { codeOfUnknownField, unsupportedFields } from '#domain/config/schema/release.ts';
import { isServerMetadata } from '#domain/config/schema/server-metadata.ts';
import {
  isAssetName,
  isSendable,
  maxDescriptionBytes,
  maxMetadataBytes,
  maxNameBytes,
  utf8Bytes,
} from '#domain/base/subjects.ts';
import { exceeds, serverLimits, type StreamContext } from './context.ts';
import { effectiveIn } from './effective.ts';
import { streamFields, type StreamConfig, type StreamPath } from './fields.ts';
import type { StreamProblemCollector } from './problem-collector.ts';

/**
 * Checks the name, description, metadata, and fields newer than the servers.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1649
 */
export function checkIdentity(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  checkName(config.name, problems);
  if (context.edited !== null) {
    const { name } = context.edited.config;
    problems.when(name !== config.name, 'nameChanged', 'name', { before: name });
  } else checkUse(config, context, problems);
  const bytes = utf8Bytes(config.description);
  problems.when(bytes > maxDescriptionBytes, 'descriptionTooLong', 'description', { bytes, most: maxDescriptionBytes });
  const entries = Object.entries(config.metadata);
  const size = entries.reduce((sum, [key, value]) => sum + utf8Bytes(key) + utf8Bytes(value), 0);
  problems.when(size > maxMetadataBytes, 'metadataTooLarge', 'metadata', { bytes: size, most: maxMetadataBytes });
  const reserved = entries.map(([key]) => key).filter(isServerMetadata);
  problems.when(reserved.length > 0, 'metadataReserved', 'metadata', { keys: reserved });
  for (const { path, since } of unsupportedFields(streamFields, config, context.version))
    if (isStreamPath(path)) problems.add('notSupported', path, { since }, codeOfUnknownField(context.version));
}

function checkName(name: string, problems: StreamProblemCollector): void {
  if (name === '') {
    problems.add('nameMissing', 'name');
    return;
  }
  if (/[\\/]/.test(name)) problems.add('nameHasPathSeparator', 'name');
  else if (!isAssetName(name)) problems.add('nameHasSeparator', 'name');
  else if (!isSendable(name)) problems.add('nameNotSendable', 'name');
  const bytes = utf8Bytes(name);
  problems.when(bytes > maxNameBytes, 'nameTooLong', 'name', { bytes, most: maxNameBytes });
}

/**
 * Creating a stream identical to an existing one succeeds; any other configuration with that name is rejected.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8253
 */
function checkUse(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const used = context.streams.find(({ name }) => name === config.name);
  if (used === undefined) return;
  const same = deepEqual(effectiveIn(context, config), effectiveIn(context, used.config));
  problems.add(same ? 'sameStreamExists' : 'nameInUse', 'name');
}

function isStreamPath(path: string): path is StreamPath {
  return Object.hasOwn(streamFields, path.split('.')[0] ?? '');
}

const int64 = 9_223_372_036_854_775_807n;
export const uint64 = 18_446_744_073_709_551_615n;
const int32 = 2_147_483_647n;

/** Checks for integers outside the range of the server's field. */
export function checkRange(
  value: Count | 'unlimited',
  maxAllowed: bigint,
  field: StreamPath,
  problems: StreamProblemCollector,
): void {
  if (value === 'unlimited') return;
  const minAllowed = maxAllowed === uint64 ? 0n : -maxAllowed - 1n;
  problems.when(BigInt(value) > maxAllowed || BigInt(value) < minAllowed, 'outOfRange', field, {
    least: minAllowed,
    most: maxAllowed,
  });
}

/**
 * Checks limits, ages and windows.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1726
 */
export function checkLimits(config: StreamConfig, { room }: StreamContext, problems: StreamProblemCollector): void {
  for (const field of ['maxMsgs', 'maxBytes', 'maxMsgsPerSubject', 'maxMsgSize', 'maxConsumers'] as const) {
    const value = config[field];
    checkRange(value, field === 'maxMsgSize' ? int32 : int64, field, problems);
    problems.when(value !== 'unlimited' && value < -1, 'limitBelowMinusOne', field);
  }
  for (const field of ['maxAge', 'duplicateWindow', 'subjectDeleteMarkerTtl'] as const)
    checkRange(config[field], int64, field, problems);
  checkRange(config.firstSeq, uint64, 'firstSeq', problems);
  checkRange(config.consumerLimits?.inactiveThreshold ?? 0, int64, 'consumerLimits.inactiveThreshold', problems);
  checkRange(config.consumerLimits?.maxAckPending ?? 0, int64, 'consumerLimits.maxAckPending', problems);
  checkReplicas(config.replicas, problems);
  checkTimes(config, problems);
  const longest = (room && serverLimits(room))?.duplicateWindow ?? 0;
  const isBeyond = exceeds(config.duplicateWindow, longest);
  problems.when(isBeyond, 'duplicateWindowBeyondServer', 'duplicateWindow', { most: goDuration(longest) });
  if (config.discardNewPerSubject) {
    const { maxMsgsPerSubject: maxAllowed, discard } = config;
    problems.when(discard !== 'new', 'discardPerSubjectNeedsDiscardNew', ['discardNewPerSubject', 'discard']);
    const limited = maxAllowed !== 'unlimited' && maxAllowed > 0;
    problems.when(!limited, 'discardPerSubjectNeedsLimit', ['discardNewPerSubject', 'maxMsgsPerSubject']);
  }
}

function checkReplicas(replicas: Count, problems: StreamProblemCollector): void {
  problems.when(replicas < 0, 'replicasNegative', 'replicas');
  problems.when(replicas > maxStreamReplicas, 'replicasTooMany', 'replicas', { most: maxStreamReplicas });
  problems.when(replicas === 2 || replicas === 4, 'replicasEven', 'replicas', { replicas });
}

const minDuration = 100 * millisecond;

function checkTimes({ maxAge, duplicateWindow: window }: StreamConfig, problems: StreamProblemCollector): void {
  const minAllowed = goDuration(minDuration);
  if (maxAge < 0) problems.add('maxAgeNegative', 'maxAge');
  else problems.when(maxAge !== 0 && maxAge < minDuration, 'maxAgeTooShort', 'maxAge', { least: minAllowed });
  if (window < 0) problems.add('duplicateWindowNegative', 'duplicateWindow');
  else
    problems.when(window !== 0 && window < minDuration, 'duplicateWindowTooShort', 'duplicateWindow', {
      least: minAllowed,
    });
  const beyond = maxAge > 0 && compare(window, maxAge) > 0;
  problems.when(beyond, 'duplicateWindowBeyondMaxAge', ['duplicateWindow', 'maxAge'], { maxAge: goDuration(maxAge) });
}

/**
 * Checks for incompatible features.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1765
 */
export function checkFeatures(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const { denyPurge, allowRollup, subjectDeleteMarkerTtl: marker, allowMsgSchedules } = config;
  problems.when(denyPurge && allowRollup, 'rollupNeedsPurge', ['allowRollup', 'denyPurge']);
  const lifts = !allowRollup && denyPurge && (marker > 0 || allowMsgSchedules);
  problems.when(lifts, 'denyPurgeLifted', ['denyPurge', marker > 0 ? 'subjectDeleteMarkerTtl' : 'allowMsgSchedules']);
  if (marker < 0) problems.add('deleteMarkerNegative', 'subjectDeleteMarkerTtl');
  else if (marker > 0) {
    const minAllowed = goDuration(durationNs(1, second));
    problems.when(marker < second, 'deleteMarkerTooShort', 'subjectDeleteMarkerTtl', { least: minAllowed });
    problems.when(config.mirror !== null, 'deleteMarkerOnMirror', ['subjectDeleteMarkerTtl', 'mirror']);
  }
  if (config.allowMsgCounter) checkCounter(config, problems);
  if (allowMsgSchedules) {
    problems.when(config.discard === 'new', 'schedulesWithDiscardNew', ['allowMsgSchedules', 'discard']);
    problems.when(config.sources.length > 0, 'schedulesWithSources', ['allowMsgSchedules', 'sources']);
  }
  if (config.persistMode === 'async') checkAsync(config, problems);
  problems.when(config.sealed && context.edited === null, 'sealedAtCreation', 'sealed');
  problems.when(Boolean(config.placement?.preferred), 'placementPreferred', 'placement.preferred');
}

function checkCounter(config: StreamConfig, problems: StreamProblemCollector): void {
  problems.when(config.discard === 'new', 'counterWithDiscardNew', ['allowMsgCounter', 'discard']);
  // Delete markers enable TTLs, and the server validates the adjusted configuration again.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1774
  const ttlField = config.allowMsgTtl ? 'allowMsgTtl' : 'subjectDeleteMarkerTtl';
  const hasTtl = config.allowMsgTtl || config.subjectDeleteMarkerTtl > 0;
  problems.when(hasTtl, 'counterWithTtl', ['allowMsgCounter', ttlField]);
  problems.when(config.allowMsgSchedules, 'counterWithSchedules', ['allowMsgCounter', 'allowMsgSchedules']);
  problems.when(config.retention !== 'limits', 'counterNeedsLimits', ['allowMsgCounter', 'retention']);
}

function checkAsync(config: StreamConfig, problems: StreamProblemCollector): void {
  problems.when(config.storage !== 'file', 'asyncNeedsFile', ['persistMode', 'storage']);
  problems.when(config.replicas > 1, 'asyncNeedsOneReplica', ['persistMode', 'replicas']);
  problems.when(config.allowAtomicPublish, 'asyncWithAtomic', ['persistMode', 'allowAtomicPublish']);
}
