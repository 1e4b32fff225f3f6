import type { Count } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { argumentsOnly, looksLikeOption, shellCommand, withHereDocument, withNames } from '#domain/base/shell.ts';
import { defaults } from '#domain/config/schema/config.ts';
import { goDuration } from '#domain/config/schema/duration.ts';
import type { NatsCommand } from '#domain/config/schema/export.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { metadataOptions } from '#domain/config/stream/nats-command.ts';
import { consumerFields, isPush, nameOfConsumer, type ConsumerConfig, type ConsumerField } from './fields.ts';
import { consumerSettings } from './wire.ts';

/*
 * `nats consumer add` in natscli 0.4.0 (cli/consumer_command.go). If options cannot express the configuration, it is
 * passed as a file on standard input. `npm run verify nats-cli` tests all of this on real servers.
 */

/** The options for one field; `null` if no option can express the value. */
type CliOptions = readonly string[] | null;

/** The command that creates the consumer without prompting. */
export function natsConsumerAdd(stream: string, config: ConsumerConfig): NatsCommand<ConsumerField> {
  const defaultConfig = defaults(consumerFields);
  const all: readonly string[] = Object.keys(config);
  const options = all
    .filter((key): key is ConsumerField => key in optionsOf)
    .filter((field) => !deepEqual(config[field], defaultConfig[field]) || 'always' in consumerFields[field])
    .map((field) => ({ field, options: argumentsOnly(optionsOf[field](config)) }));
  const byFile = options.filter((one) => one.options === null).map(({ field }) => field);
  if (byFile.length > 0 || looksLikeOption(stream)) return { text: addByDocument(stream, config), byFile };
  const given = [...kindOptions(config), ...options.flatMap((one) => one.options ?? [])];
  const words = ['nats', 'consumer', 'add', stream, nameOfConsumer(config), '--defaults'];
  return { text: shellCommand(words, given), byFile };
}

/**
 * The command that applies the full configuration to a consumer. The CLI edits only durable consumers, and none whose
 * backoff implies another ack wait; `add` sends the same request.
 */
export function natsConsumerEdit(stream: string, config: ConsumerConfig): string {
  if (config.durableName === '' || config.backoff.length > 0) return addByDocument(stream, config);
  return byDocument('edit', withNames([stream, config.durableName], ['--force']), config);
}

const addByDocument = (stream: string, config: ConsumerConfig) => byDocument('add', withNames([stream], []), config);

function byDocument(verb: 'add' | 'edit', rest: readonly string[], config: ConsumerConfig): string {
  const words = ['nats', 'consumer', verb, '--config', '/dev/stdin', ...rest];
  return withHereDocument(words, jsonText(consumerSettings(config)));
}

const kindOptions = (config: ConsumerConfig): readonly string[] => [
  isPush(config) ? `--target=${config.deliverSubject}` : '--pull',
  ...(config.durableName === '' ? ['--ephemeral'] : []),
];

const flag = (name: string) => (): CliOptions => [`--${name}`];
const integerOption = (name: string, value: Count): CliOptions => (value < 0 ? null : [`--${name}=${value}`]);
const durationOption = (name: string, value: Count): CliOptions =>
  value < 0 ? null : [`--${name}=${goDuration(value)}`];
/** Covered by another field's options, or by the command itself. */
const noOptions = (): CliOptions => [];

const optionsOf: Readonly<Record<ConsumerField, (config: ConsumerConfig) => CliOptions>> = {
  durableName: ({ durableName }) => (looksLikeOption(durableName) ? null : []),
  name: ({ name }) => (looksLikeOption(name) ? null : []),
  description: ({ description }) => [`--description=${description}`],
  filterSubject: ({ filterSubject }) => [`--filter=${filterSubject}`],
  // The CLI would put a single filter in `filter_subject` instead.
  filterSubjects: ({ filterSubjects: all }) => (all.length === 1 ? null : all.map((one) => `--filter=${one}`)),
  deliverPolicy: deliverOptions,
  optStartSeq: noOptions,
  optStartTime: noOptions,
  // For push consumers the CLI overrides this option.
  replayPolicy: (config) =>
    config.replayPolicy === 'original' && isPush(config) ? null : [`--replay=${config.replayPolicy}`],
  headersOnly: flag('headers-only'),
  ackPolicy: ({ ackPolicy }) => [`--ack=${ackPolicy}`],
  ackWait: ({ ackWait }) => durationOption('wait', ackWait),
  maxDeliver: ({ maxDeliver, ackPolicy }) =>
    maxDeliver === 'unlimited' || ackPolicy === 'none' ? null : integerOption('max-deliver', maxDeliver),
  backoff: () => null,
  maxAckPending: ({ maxAckPending }) =>
    maxAckPending === 'unlimited' ? null : integerOption('max-pending', maxAckPending),
  sampleFrequency: ({ sampleFrequency }) => {
    // The server keeps the text verbatim, and the CLI writes only a bare number from 1 to 100.
    return /^(?:[1-9]\d?|100)$/.test(sampleFrequency) ? [`--sample=${sampleFrequency}`] : null;
  },
  maxWaiting: (config) => (isPush(config) ? null : integerOption('max-waiting', config.maxWaiting)),
  maxRequestBatch: ({ maxRequestBatch }) => integerOption('max-pull-batch', maxRequestBatch),
  maxRequestExpires: ({ maxRequestExpires }) => durationOption('max-pull-expire', maxRequestExpires),
  maxRequestMaxBytes: ({ maxRequestMaxBytes }) => integerOption('max-pull-bytes', maxRequestMaxBytes),
  // Set by `kindOptions`.
  deliverSubject: ({ deliverSubject }) => (deliverSubject.includes('\0') ? null : []),
  deliverGroup: ({ deliverGroup }) => [`--deliver-group=${deliverGroup}`],
  rateLimit: (config) => (isPush(config) ? integerOption('bps', config.rateLimit) : null),
  flowControl: (config) => (isPush(config) ? ['--flow-control'] : null),
  heartbeat: (config) => (isPush(config) ? durationOption('heartbeat', config.heartbeat) : null),
  replicas: ({ replicas }) => integerOption('replicas', replicas),
  memoryStorage: flag('memory'),
  priorityPolicy: priorityOptions,
  priorityGroups: ({ priorityPolicy }) => (priorityPolicy === 'none' ? null : []),
  priorityTimeout: ({ priorityPolicy }) => (priorityPolicy === 'pinned_client' ? [] : null),
  inactiveThreshold: ({ inactiveThreshold }) => durationOption('inactive-threshold', inactiveThreshold),
  pauseUntil: ({ pauseUntil }) => {
    const [, date, time] = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)Z$/.exec(pauseUntil ?? '') ?? [];
    return date === undefined || time === undefined ? null : [`--pause=${date} ${time}`];
  },
  metadata: ({ metadata }) => metadataOptions(metadata),
  direct: () => null,
  sourcing: () => null,
};

/** The CLI accepts a start time only as a duration before now. */
function deliverOptions({ deliverPolicy: policy, optStartSeq, optStartTime }: ConsumerConfig): CliOptions {
  switch (policy) {
    case 'by_start_time':
      return null;
    case 'by_start_sequence':
      return optStartTime === null && optStartSeq > 0 ? [`--deliver=${optStartSeq}`] : null;
    case 'all':
    case 'last':
    case 'new':
    case 'last_per_subject':
      if (optStartSeq !== 0 || optStartTime !== null) return null;
      return [`--deliver=${policy === 'last_per_subject' ? 'subject' : policy}`];
  }
}

/** The CLI drops the groups of an overflow policy. */
function priorityOptions({ priorityPolicy, priorityGroups: groups, priorityTimeout }: ConsumerConfig): CliOptions {
  switch (priorityPolicy) {
    case 'pinned_client':
      return [
        ...groups.map((group) => `--pinned-groups=${group}`),
        ...(priorityTimeout === 0 ? [] : [`--pinned-ttl=${goDuration(priorityTimeout)}`]),
      ];
    case 'prioritized':
      return groups.map((group) => `--prioritized-groups=${group}`);
    case 'overflow':
    case 'none':
      return null;
  }
}
