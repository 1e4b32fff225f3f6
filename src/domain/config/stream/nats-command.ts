import type { Count, Limit } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { argumentsOnly, looksLikeOption, shellCommand, withHereDocument, withNames } from '#domain/base/shell.ts';
import { defaults } from '#domain/config/schema/config.ts';
import { goDuration } from '#domain/config/schema/duration.ts';
import type { NatsCommand } from '#domain/config/schema/export.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { writeConfig } from '#domain/config/schema/write.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { normalizeForTools } from './effective.ts';
import { streamFields, type StreamConfig, type StreamField } from './fields.ts';
import { sourceFields, type StreamSourceConfig } from './source-fields.ts';
import { streamRequest } from './wire.ts';

/*
 * `nats stream add` in natscli 0.4.0 (cli/stream_command.go). If options cannot express the configuration, it is passed
 * as a file on standard input. `npm run verify nats-cli` tests all of this on real servers.
 */

/** The options for one field; `null` if no option can express the value. */
type CliOptions = readonly string[] | null;

/** The command that creates the stream without prompting. */
export function natsStreamAdd(given: StreamConfig): NatsCommand<StreamField> {
  const config = normalizeForTools(given);
  const defaultConfig = defaults(streamFields);
  const fields: readonly StreamField[] = fieldsWithOptions(config).filter(
    (field) => !deepEqual(config[field], defaultConfig[field]) || field in always,
  );
  const options = fields.map((field) => ({ field, options: argumentsOnly(optionsOf[field](config)) }));
  const byFile = options.filter((one) => one.options === null).map(({ field }) => field);
  if (byFile.length > 0) return { text: byDocument(['nats', 'stream', 'add'], [], config), byFile };
  const words = options.flatMap((one) => one.options ?? []);
  return { text: shellCommand(['nats', 'stream', 'add', config.name, '--defaults'], words), byFile };
}

/** The command that applies the full configuration to a stream. */
export function natsStreamEdit(config: StreamConfig): string {
  const words = ['nats', 'stream', 'edit'];
  // The CLI asks for confirmation on a bucket's stream despite `--force`, so standard input must stay free.
  const asks = bucketOf(config.name)?.kind === 'keyValue';
  return byDocument(words, withNames([config.name], ['--force']), config, asks ? 3 : 0);
}

function byDocument(
  words: readonly string[],
  rest: readonly string[],
  config: StreamConfig,
  descriptor: 0 | 3 = 0,
): string {
  const file = descriptor === 0 ? '/dev/stdin' : `/dev/fd/${descriptor}`;
  return withHereDocument(
    [...words, '--config', file, ...rest],
    jsonText(streamRequest(normalizeForTools(config))),
    descriptor,
  );
}

function fieldsWithOptions(config: StreamConfig): readonly StreamField[] {
  const all: readonly string[] = Object.keys(config);
  return all.filter((key): key is StreamField => key in optionsOf);
}

/** Unless these are given, the CLI prompts for them or applies its own default. */
const always = { subjects: true, allowDirect: true, sources: true } as const;

const flag = (name: string) => (): CliOptions => [`--${name}`];
const integerOption = (name: string, value: Count | Limit): CliOptions => [
  `--${name}=${value === 'unlimited' ? -1 : value}`,
];
const durationOption = (name: string, value: Count): CliOptions => [`--${name}=${goDuration(value)}`];

const optionsOf: Readonly<Record<StreamField, (config: StreamConfig) => CliOptions>> = {
  name: ({ name }) => (looksLikeOption(name) ? null : []),
  description: ({ description }) => [`--description=${description}`],
  subjects: subjectOptions,
  retention: ({ retention }) => [`--retention=${retention === 'workqueue' ? 'work' : retention}`],
  storage: ({ storage }) => [`--storage=${storage}`],
  replicas: ({ replicas }) => integerOption('replicas', replicas),
  maxAge: ({ maxAge }) => durationOption('max-age', maxAge),
  maxBytes: ({ maxBytes }) => byteOption('max-bytes', maxBytes),
  maxMsgs: ({ maxMsgs }) => integerOption('max-msgs', maxMsgs),
  maxMsgsPerSubject: ({ maxMsgsPerSubject }) => integerOption('max-msgs-per-subject', maxMsgsPerSubject),
  maxMsgSize: ({ maxMsgSize }) => byteOption('max-msg-size', maxMsgSize),
  discard: ({ discard }) => [`--discard=${discard}`],
  discardNewPerSubject: flag('discard-per-subject'),
  maxConsumers: ({ maxConsumers }) => integerOption('max-consumers', maxConsumers),
  consumerLimits: ({ consumerLimits: limits }) => [
    ...(limits && limits.inactiveThreshold !== 0
      ? [`--limit-consumer-inactive=${goDuration(limits.inactiveThreshold)}`]
      : []),
    ...(limits && limits.maxAckPending !== 0 ? [`--limit-consumer-max-pending=${limits.maxAckPending}`] : []),
  ],
  placement: ({ placement }) => {
    if (placement === null || placement.preferred !== '') return null;
    const { cluster, tags } = placement;
    return [...(cluster === '' ? [] : [`--cluster=${cluster}`]), ...tags.map((tag) => `--tag=${tag}`)];
  },
  mirror: ({ mirror }) => (mirror === null ? [] : sourceOption('mirror', mirror)),
  sources: ({ sources, duplicateWindow }) => [
    ...sources.flatMap((one) => sourceOption('source', one)),
    // The CLI would request two minutes, which is not the server's default for a stream with sources.
    ...(sources.length > 0 && duplicateWindow === 0 ? ['--dupe-window=0s'] : []),
  ],
  subjectTransform: ({ subjectTransform: transform }) =>
    transform === null || transform.source === '' || transform.destination === ''
      ? null
      : [`--transform-source=${transform.source}`, `--transform-destination=${transform.destination}`],
  republish: ({ republish }) =>
    republish === null || republish.source === '' || republish.destination === ''
      ? null
      : [
          `--republish-source=${republish.source}`,
          `--republish-destination=${republish.destination}`,
          ...(republish.headersOnly ? ['--republish-headers'] : []),
        ],
  denyDelete: flag('deny-delete'),
  denyPurge: flag('deny-purge'),
  sealed: () => null,
  duplicateWindow: ({ duplicateWindow }) => durationOption('dupe-window', duplicateWindow),
  noAck: flag('no-ack'),
  allowRollup: flag('allow-rollup'),
  allowMsgTtl: flag('allow-msg-ttl'),
  subjectDeleteMarkerTtl: ({ subjectDeleteMarkerTtl: ttl }) => durationOption('subject-del-markers-ttl', ttl),
  allowMsgCounter: flag('allow-counter'),
  allowAtomicPublish: flag('allow-batch'),
  allowBatchPublish: flag('allow-fast'),
  allowMsgSchedules: flag('allow-schedules'),
  // The CLI enables this by default.
  allowDirect: ({ allowDirect }) => [allowDirect ? '--allow-direct' : '--no-allow-direct'],
  mirrorDirect: flag('allow-mirror-direct'),
  compression: ({ compression }) => [`--compression=${compression}`],
  firstSeq: ({ firstSeq }) => integerOption('first-sequence', firstSeq),
  persistMode: ({ persistMode }) => [`--persist-mode=${persistMode}`],
  metadata: ({ metadata }) => metadataOptions(metadata),
};

/** The CLI prompts for subjects if none are given, and splits them on commas and spaces. */
function subjectOptions({ name, subjects, mirror, sources }: StreamConfig): CliOptions {
  if (subjects.some((one) => one === '' || /[,\s]/.test(one))) return null;
  if (subjects.length === 0) return mirror === null && sources.length === 0 ? [`--subjects=${name}`] : [];
  return subjects.map((one) => `--subjects=${one}`);
}

/** The CLI ends a key at the first colon or equals sign. */
export function metadataOptions(metadata: Readonly<Record<string, string>>): CliOptions {
  const entries = Object.entries(metadata);
  if (entries.some(([key]) => key === '' || /[:=]/.test(key))) return null;
  return entries.map(([key, value]) => `--metadata=${key}=${value}`);
}

const sourceOption = (name: string, source: StreamSourceConfig): readonly string[] => [
  `--${name}=${jsonText(writeConfig(sourceFields, source)).replace(/\n\s*/g, '')}`,
];

const unitsOfBytes = [
  ['T', 1_099_511_627_776n],
  ['G', 1_073_741_824n],
  ['M', 1_048_576n],
  ['K', 1_024n],
  ['', 1n],
] as const;

/** The CLI parses the number before the unit as 32 bits. */
function byteOption(name: string, value: Limit): CliOptions {
  if (value === 'unlimited') return [`--${name}=-1`];
  const bytes = BigInt(value);
  const unit = unitsOfBytes.find(([, size]) => bytes % size === 0n && bytes / size <= 2_147_483_647n);
  return unit === undefined || bytes <= 0n ? null : [`--${name}=${bytes / unit[1]}${unit[0]}`];
}
