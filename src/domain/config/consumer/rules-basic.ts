import { compare } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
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
import { isKnownToLack } from '#domain/base/version.ts';
import { exceeds, isLimit, limitsFor } from '#domain/config/stream/context.ts';
import type { ConsumerContext } from './context.ts';
import { effectiveConsumer } from './effective.ts';
import { consumerFields, isPush, nameOfConsumer, type ConsumerConfig, type ConsumerPath } from './fields.ts';
import type { ConsumerProblemCollector } from './rules.ts';

/**
 * Checks names, text sizes, integer ranges, and fields newer than the servers.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L703
 */
export function checkIdentity(
  config: ConsumerConfig,
  context: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { name, durableName } = config;
  if (durableName !== '') checkName(durableName, 'durableName', problems);
  if (name !== '' && name !== durableName) checkName(name, 'name', problems);
  const differ = name !== '' && durableName !== '' && name !== durableName;
  problems.when(differ, 'namesDiffer', ['name', 'durableName']);
  if (context.edited === null) checkUse(config, context, problems);
  else {
    const before = nameOfConsumer(context.edited);
    problems.when(before !== nameOfConsumer(config), 'nameChanged', 'name', { before });
  }
  const bytes = utf8Bytes(config.description);
  problems.when(bytes > maxDescriptionBytes, 'descriptionTooLong', 'description', { bytes, most: maxDescriptionBytes });
  const entries = Object.entries(config.metadata);
  const size = entries.reduce((sum, [key, value]) => sum + utf8Bytes(key) + utf8Bytes(value), 0);
  problems.when(size > maxMetadataBytes, 'metadataTooLarge', 'metadata', { bytes: size, most: maxMetadataBytes });
  const reserved = entries.map(([key]) => key).filter(isServerMetadata);
  problems.when(reserved.length > 0, 'metadataReserved', 'metadata', { keys: reserved });
  checkRanges(config, problems);
  if (isKnownToLack(context.version, 'negativesHandled')) checkNegative(config, problems);
  for (const { path, since } of unsupportedFields(consumerFields, config, context.version))
    if (isConsumerPath(path)) problems.add('notSupported', path, { since }, codeOfUnknownField(context.version));
}

function checkName(name: string, field: 'name' | 'durableName', problems: ConsumerProblemCollector): void {
  if (/[\\/]/.test(name)) problems.add('nameHasPathSeparator', field);
  else if (!isAssetName(name)) problems.add('nameHasSeparator', field);
  else if (!isSendable(name)) problems.add('nameNotSendable', field);
  const bytes = utf8Bytes(name);
  problems.when(bytes > maxNameBytes, 'nameTooLong', field, { bytes, most: maxNameBytes });
}

function checkUse(config: ConsumerConfig, context: ConsumerContext, problems: ConsumerProblemCollector): void {
  const own = nameOfConsumer(config);
  const used = context.consumers.find(({ name }) => name === own);
  if (used === undefined) return;
  const same = deepEqual(effectiveConsumer(config, context), effectiveConsumer(used.config, context));
  problems.add(same ? 'sameConsumerExists' : 'nameInUse', config.durableName === '' ? 'name' : 'durableName');
}

function isConsumerPath(path: string): path is ConsumerPath {
  return Object.hasOwn(consumerFields, path.split('.')[0] ?? '');
}

const int64 = 9_223_372_036_854_775_807n;
const uint64 = 18_446_744_073_709_551_615n;

const signed = [
  'ackWait',
  'maxDeliver',
  'maxWaiting',
  'maxAckPending',
  'maxRequestBatch',
  'maxRequestExpires',
  'maxRequestMaxBytes',
  'heartbeat',
  'inactiveThreshold',
  'priorityTimeout',
] as const;

function checkRanges(config: ConsumerConfig, problems: ConsumerProblemCollector): void {
  const steps = config.backoff.map((step, index) => [`backoff.${index}`, step] as const);
  for (const [path, value] of [...signed.map((field) => [field, config[field]] as const), ...steps]) {
    if (value !== 'unlimited' && (BigInt(value) > int64 || BigInt(value) < -int64 - 1n))
      problems.add('outOfRange', path, { least: -int64 - 1n, most: int64 });
  }
  for (const field of ['optStartSeq', 'rateLimit'] as const) {
    const value = BigInt(config[field]);
    problems.when(value < 0n || value > uint64, 'outOfRange', field, { least: 0, most: uint64 });
  }
  for (const field of ['maxDeliver', 'maxAckPending'] as const) {
    const value = config[field];
    problems.when(value !== 'unlimited' && value < -1, 'limitBelowMinusOne', field);
  }
}

/**
 * From 2.12 on, a negative value is treated as unset; older servers reject it.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L594
 */
function checkNegative(config: ConsumerConfig, problems: ConsumerProblemCollector): void {
  const ofPull = isPush(config) ? [] : (['maxRequestBatch', 'maxRequestExpires'] as const);
  for (const field of ['maxWaiting', ...ofPull] as const) problems.when(config[field] < 0, 'negativeNotTaken', field);
  const { backoff, maxDeliver } = config;
  const fewer = backoff.length > 0 && maxDeliver !== 'unlimited' && compare(maxDeliver, 0) < 0;
  problems.when(fewer, 'backoffLongerThanDeliveries', ['maxDeliver', 'backoff'], { steps: backoff.length });
}

/**
 * Checks the replica count and the limits on the number of consumers.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L721
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L9597
 */
export function checkCapacity(
  config: ConsumerConfig,
  context: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { stream, limits, serverLimits, edited, consumers } = context;
  const { replicas } = config;
  const maxReplicas = stream.replicas || 1;
  problems.when(replicas < 0, 'replicasNegative', 'replicas');
  if (compare(replicas, maxReplicas) > 0) problems.add('replicasBeyondStream', 'replicas', { most: maxReplicas });
  else if (stream.retention !== 'limits' && replicas > 0)
    problems.when(compare(replicas, maxReplicas) !== 0, 'replicasUnlikeStream', 'replicas', {
      most: maxReplicas,
      retention: stream.retention,
    });
  if (edited !== null || consumers.some(({ name }) => name === nameOfConsumer(config))) return;
  const replicasOf = (one: ConsumerConfig) => Number(one.replicas || maxReplicas);
  const own = limits === null ? null : limitsFor(limits, replicasOf(config));
  // A tier's limit counts only the consumers with that replica count.
  const counted =
    limits?.kind === 'tiered' ? consumers.filter((one) => replicasOf(one.config) === replicasOf(config)) : consumers;
  const isFree = own !== null && !isLimit(stream.maxConsumers) && !isLimit(own.maxConsumers);
  for (const [limit, count] of [
    [isFree ? (serverLimits?.maxConsumers ?? 0) : stream.maxConsumers, consumers.length],
    [own?.maxConsumers ?? 'unlimited', counted.length],
  ] as const) {
    if (!exceeds(count + 1, limit)) continue;
    problems.add('tooManyConsumers', consumerNameField(config), { most: limit });
    return;
  }
}

function consumerNameField({ durableName }: ConsumerConfig): 'name' | 'durableName' {
  return durableName === '' ? 'name' : 'durableName';
}
