import { bucketOf } from '#domain/base/bucket-names.ts';
import { approximate } from '#domain/base/count.ts';
import { sameItems } from '#domain/base/equality.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { thresholdFor, type ThresholdName } from '#domain/session/installation/thresholds.ts';
import type { ClusterModel, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { fewConsumers } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import type { Row } from './case.ts';
import { hasMonitorMetadata, isMonitored } from './metadata.ts';
import { subjectOf } from './row-rule.ts';

type Values = Finding['values'];
const none: Values = {};

/** `null`: the advice does not apply. */
type Check<Config> = (config: Config, stream: StreamModel, input: RuleInput) => Values | null;

const streamChecks: readonly (readonly [FindingCode, Check<ReportedStreamConfig>])[] = [
  ['streamNoLimit', (config, { name }) => (isUnbounded(config) && bucketOf(name) === null ? none : null)],
  ['streamSingleReplica', (config, stream, { model }) => (couldReplicate(config, stream, model) ? none : null)],
  ['streamSealed', ({ sealed, subjects }) => (sealed && subjects.length > 0 ? { subjects } : null)],
  ['bucketHistory', bucketHistory],
  ['streamManyDeletes', manyDeletes],
  ['streamManySubjects', (config, { state }, input) => many(state?.subjects, 'many-subjects', input, config)],
  ['streamManyConsumers', (config, { consumers }, input) => many(consumers?.count, 'many-consumers', input, config)],
];

const consumerChecks: readonly (readonly [FindingCode, Check<ReportedConsumerConfig>])[] = [
  [
    'consumerSingleReplica',
    ({ durable, replicas }, { configuredReplicas }) =>
      durable && replicas === 1 && (configuredReplicas ?? 1) > 1 ? none : null,
  ],
  [
    'consumerManyFilters',
    (config, stream, input) => many(config.filterSubjects.length, 'many-filters', input, stream.config, config),
  ],
];

const maxNamed = 12;

interface Advised {
  /** The first few. */
  readonly rows: [Row, ...Row[]];
  readonly values: Values;
  count: number;
}

/** Configurations that work, but are often regretted. One finding for each, with the evidence of its first subject. */
export const configurationAdvice: FindingRule = (input) => {
  const { model } = input;
  const advised = new Map<FindingCode, Advised>();
  let isPartial = false;
  for (const stream of model.streams.values()) {
    const { config, source } = stream;
    if (config === null || source !== 'reported') isPartial = true;
    else
      for (const [code, check] of streamChecks)
        merge(advised, code, adviceOn(code, stream, stream, check(config, stream, input)));
  }
  for (const [key, { rows }] of model.consumersByStream) {
    const stream = model.streams.get(key);
    if (stream?.source !== 'reported') isPartial = true;
    else if (!isSystemMade(key)) {
      const own = consumerAdvice(rows, stream, input);
      isPartial ||= own.isPartial;
      for (const [code, found] of own.advised) merge(advised, code, found);
    }
  }
  return [...streamChecks, ...consumerChecks].flatMap<RuleResult>(([code]) => {
    const found = advised.get(code);
    if (found === undefined) return isPartial ? unknown(code) : [];
    const [first, ...others] = found.rows;
    const subjects = [subjectOf(model, first), ...others.map((row) => subjectOf(model, row))] as const;
    const values = { ...found.values, name: first.name };
    return bad({ id: code, code, severity: 'advice', subjects, values, count: found.count });
  });
};

function adviceOn(code: FindingCode, row: Row, stream: StreamModel, values: Values | null): Advised | null {
  if (values === null || !isMonitored(row.config, stream.config)) return null;
  // The server sets up the streams for MQTT. Only their replicas are the operator's choice.
  if (row === stream && code !== 'streamSingleReplica' && isSystemMade(stream.key)) return null;
  return { rows: [row], values, count: 1 };
}

function merge(all: Map<FindingCode, Advised>, code: FindingCode, more: Advised | null): void {
  if (more === null) return;
  const known = all.get(code);
  if (known === undefined) all.set(code, { ...more, rows: [...more.rows] });
  else {
    known.count += more.count;
    if (known.rows.length < maxNamed) known.rows.push(...more.rows.slice(0, maxNamed - known.rows.length));
  }
}

interface ConsumerAdvice {
  readonly inputs: readonly unknown[];
  readonly advised: ReadonlyMap<FindingCode, Advised>;
  readonly isPartial: boolean;
}

const given = new WeakMap<ConsumerSet['rows'], ConsumerAdvice>();

function consumerAdvice(rows: ConsumerSet['rows'], stream: StreamModel, input: RuleInput): ConsumerAdvice {
  const inputs = [stream.config, stream.configuredReplicas, input.thresholds['many-filters']];
  const known = given.get(rows);
  if (known && sameItems(known.inputs, inputs)) return known;
  const advised = new Map<FindingCode, Advised>();
  for (const [code, check] of consumerChecks)
    for (const row of rows)
      merge(advised, code, adviceOn(code, row, stream, row.config && check(row.config, stream, input)));
  const advice = { inputs, advised, isPartial: rows.some(({ config }) => config === null) };
  if (rows.length > fewConsumers) given.set(rows, advice);
  return advice;
}

/** Work queues and interest streams are emptied by their consumers. */
function isUnbounded(config: ReportedStreamConfig): boolean {
  const { retention, sealed, maxBytes, maxMessages, maxAge, maxMessagesPerSubject } = config;
  if (retention !== 'limits' || sealed || maxMessagesPerSubject !== 'unlimited') return false;
  return maxBytes === 'unlimited' && maxMessages === 'unlimited' && maxAge === 'unlimited';
}

/** A mirror has its upstream to fall back on. */
function couldReplicate(config: ReportedStreamConfig, stream: StreamModel, { servers }: ClusterModel): boolean {
  if (config.replicas !== 1 || config.mirrorOf !== null || stream.cluster === null) return false;
  let fitting = 0;
  for (const { jetstream, cluster, domain, tags } of servers.values()) {
    if (jetstream !== true || cluster !== stream.cluster || domain !== stream.domain) continue;
    const hasTags = config.placementTags.every((tag) => tags.some((own) => own.toLowerCase() === tag.toLowerCase()));
    if (hasTags && (fitting += 1) === 3) return true;
  }
  return false;
}

/** Revisions per key from which a bucket's size is mostly history. */
const longHistory = 5;

function bucketHistory(config: ReportedStreamConfig, { name, state }: StreamModel, input: RuleInput): Values | null {
  const { maxMessagesPerSubject: history, maxBytes, maxAge } = config;
  if (history === 'unlimited' || history < longHistory || maxBytes !== 'unlimited' || maxAge !== 'unlimited')
    return null;
  const bytes = approximate(state?.bytes ?? 0);
  if (bucketOf(name)?.kind !== 'keyValue' || !many(bytes, 'bucket-history-bytes', input, config)) return null;
  return { history: approximate(history), size: { bytes } };
}

function manyDeletes(config: ReportedStreamConfig, { state }: StreamModel, input: RuleInput): Values | null {
  if (state === null || state.deleted < state.messages || !many(state.deleted, 'many-deletes', input, config))
    return null;
  return { amount: state.deleted, messages: approximate(state.messages) };
}

function many(
  amount: number | undefined,
  name: ThresholdName,
  { thresholds }: RuleInput,
  stream: ReportedStreamConfig | null,
  consumer: ReportedConsumerConfig | null = null,
): Values | null {
  if (amount === undefined || amount <= 1) return null;
  const isOwn = hasMonitorMetadata(consumer) || hasMonitorMetadata(stream);
  const limit = isOwn ? thresholdFor(thresholds, name, consumer, stream) : thresholdFor(thresholds, name);
  return amount >= limit ? { amount } : null;
}
