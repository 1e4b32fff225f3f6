import { bucketOf } from '../../../base/bucket-names';
import { approximate } from '../../../base/count';
import { isSystemMade } from '../../../base/system-streams';
import type { ReportedConsumerConfig, ReportedStreamConfig } from '../../../replies/jsz';
import { thresholdFor, type ThresholdName } from '../../../session/installation/thresholds';
import type { ClusterModel, StreamModel } from '../../model/cluster-model';
import type { FindingCode } from '../codes';
import type { Finding, FindingSubject } from '../finding';
import { bad, unknown, type FindingRule, type RuleResult } from '../finding-rule';
import type { RuleInput } from '../rule-input';
import type { Row } from './case';
import { hasMonitorMetadata, monitorSwitch } from './metadata';
import { subjectOf } from './row-rule';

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

interface Advised {
  readonly subjects: [FindingSubject, ...FindingSubject[]];
  readonly values: Values;
  count: number;
}

/** Configurations that work, but are often regretted. One finding for each, with the evidence of its first subject. */
export const configurationAdvice: FindingRule = (input) => {
  const { model } = input;
  const advised = new Map<FindingCode, Advised>();
  let isPartial = false;
  const advise = (code: FindingCode, row: Row, stream: StreamModel, values: Values | null) => {
    if (values === null || monitorSwitch('enabled', row.config, stream.config) === false) return;
    // The server sets up the streams for MQTT. Only their replicas are the operator's choice.
    if (code !== 'streamSingleReplica' && isSystemMade(stream.key)) return;
    const known = advised.get(code);
    if (!known)
      advised.set(code, { subjects: [subjectOf(model, row)], values: { ...values, name: row.name }, count: 1 });
    else if ((known.count += 1) <= 12) known.subjects.push(subjectOf(model, row));
  };
  for (const stream of model.streams.values()) {
    const { config, source } = stream;
    if (config === null || source !== 'reported') isPartial = true;
    else for (const [code, check] of streamChecks) advise(code, stream, stream, check(config, stream, input));
  }
  for (const consumer of model.consumers.values()) {
    const stream = model.streams.get(consumer.stream);
    const { config } = consumer;
    if (config === null || stream?.source !== 'reported') isPartial = true;
    else for (const [code, check] of consumerChecks) advise(code, consumer, stream, check(config, stream, input));
  }
  return [...streamChecks, ...consumerChecks].flatMap<RuleResult>(([code]) => {
    const found = advised.get(code);
    if (found) return bad({ id: code, code, severity: 'advice', ...found });
    return isPartial ? unknown(code) : [];
  });
};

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
