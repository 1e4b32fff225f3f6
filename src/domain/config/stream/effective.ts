import { compare, type Limit } from '#domain/base/count.ts';
import type { DurationNs } from '#domain/base/time.ts';
import { isKnownToLack, type Version } from '#domain/base/version.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import { minute } from '#domain/config/schema/duration.ts';
import { cappedBy, serverLimits, streamFinder, type StreamContext } from './context.ts';
import type { StreamConfig } from './fields.ts';

/** The cluster state that affects a stream's effective configuration. */
export interface EffectiveContext {
  readonly version: Version | null;
  /** Looks up a stream in the account; `null` if it is missing or unknown. */
  readonly find: (name: string) => StreamConfig | null;
  /** These cap the defaults; `null` if unknown. */
  readonly serverLimits: ServerLimits | null;
}

/**
 * Applies the server's defaults and silent adjustments (`checkStreamCfg`, 2.15.1). Comparing the result with a server's
 * report shows which fields an older one dropped.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1642
 */
export function effectiveStream(config: StreamConfig, context: EffectiveContext): StreamConfig {
  const { mirror, sources } = config;
  // Without a name there is no default subject; the missing name is the error.
  const named = mirror === null && sources.length === 0 && config.subjects.length === 0 && config.name !== '';
  const subjects = named ? [config.name] : config.subjects;
  const rollsUp = config.subjectDeleteMarkerTtl > 0 || config.allowMsgSchedules;
  const turnedOn = rollsUp && !config.allowRollup;
  const upstream = mirror !== null && mirror.external === null ? context.find(mirror.name) : null;
  return applySeal({
    ...normalizeForTools(config),
    subjects,
    duplicateWindow: duplicateWindow(config, context),
    allowMsgTtl: config.allowMsgTtl || config.subjectDeleteMarkerTtl > 0,
    allowRollup: config.allowRollup || rollsUp,
    denyPurge: config.denyPurge && !turnedOn,
    mirrorDirect: upstream?.allowDirect ?? config.mirrorDirect,
    placement: isEmpty(config.placement) ? null : config.placement,
    consumerLimits: limitsNothing(config.consumerLimits) ? null : config.consumerLimits,
    republish: republish({ ...config, subjects }),
  });
}

/** {@link effectiveStream} for a {@link StreamContext}. */
export function effectiveIn(
  context: Pick<StreamContext, 'version' | 'streams' | 'room'>,
  config: StreamConfig,
): StreamConfig {
  const { version, room } = context;
  const limits = room === null ? null : serverLimits(room);
  return effectiveStream(config, { version, find: streamFinder(context), serverLimits: limits });
}

/** Normalises values that servers reinterpret and other tools reject: limits below -1, and zero replicas. */
export function normalizeForTools(config: StreamConfig): StreamConfig {
  return {
    ...config,
    replicas: config.replicas === 0 ? 1 : config.replicas,
    maxMsgs: noLimit(config.maxMsgs),
    maxMsgsPerSubject: noLimit(config.maxMsgsPerSubject),
    maxBytes: noLimit(config.maxBytes),
    maxMsgSize: noLimit(config.maxMsgSize),
    maxConsumers: noLimit(config.maxConsumers),
  };
}

/**
 * Zero and values below -1 mean no limit.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L1695
 */
function noLimit(limit: Limit): Limit {
  return limit !== 'unlimited' && limit <= 0 ? 'unlimited' : limit;
}

function duplicateWindow(
  { duplicateWindow, maxAge, mirror, sources }: StreamConfig,
  { version, serverLimits }: EffectiveContext,
): DurationNs {
  if (duplicateWindow !== 0 || mirror !== null) return duplicateWindow;
  if (sources.length > 0 && !isKnownToLack(version, 'sourcesWithoutWindow')) return 0;
  const maxWindow = cappedBy(2 * minute, serverLimits?.duplicateWindow ?? 0);
  return maxAge !== 0 && compare(maxAge, maxWindow) < 0 ? maxAge : maxWindow;
}

function isEmpty(placement: StreamConfig['placement']): boolean {
  return placement !== null && placement.cluster === '' && placement.tags.length === 0 && placement.preferred === '';
}

function limitsNothing(limits: StreamConfig['consumerLimits']): boolean {
  return limits !== null && limits.inactiveThreshold === 0 && limits.maxAckPending === 0;
}

/**
 * Republishing `>` to `>` means "use the transform's destination", if the transform covers the only subject (2.12+).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2229
 */
function republish({ republish: given, subjectTransform, subjects }: StreamConfig): StreamConfig['republish'] {
  if (given === null) return null;
  const source = given.source === '' ? '>' : given.source;
  const [only, ...others] = subjects;
  const implicit =
    source === '>' && given.destination === '>' && others.length === 0 && subjectTransform?.source === only;
  if (!implicit || subjectTransform === null) return { ...given, source };
  return { ...given, source: subjectTransform.destination, destination: subjectTransform.destination };
}

/**
 * Sealing also changes other fields.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2351
 */
function applySeal(config: StreamConfig): StreamConfig {
  if (!config.sealed) return config;
  return { ...config, maxAge: 0, discard: 'new', denyDelete: true, denyPurge: true, allowRollup: false };
}
