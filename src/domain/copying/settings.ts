/** What each way of copying messages does with each setting. The tables of docs/reference/copies.md are made from this. */
import { deepEqual } from '#domain/base/equality.ts';
import type { ConsumerConfig, ConsumerField } from '#domain/config/consumer/fields.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import type { Shapes } from '#domain/config/schema/field.ts';
import type { ParsedConfig } from '#domain/config/schema/read.ts';
import { streamFields, type StreamConfig, type StreamField } from '#domain/config/stream/fields.ts';

/**
 * - `snapshot` and `mirror`: the two ways of a conversion.
 * - `recovery`: into the promoted stream, when its old origin comes back.
 * - `restore`: under another name. Under the same name, a restore keeps everything.
 * - `resend`: into this stream, by sending again or by a replay.
 */
export const copyWays = ['snapshot', 'mirror', 'failover', 'recovery', 'restore', 'resend'] as const;
export type CopyWay = (typeof copyWays)[number];

/** `translated`: the copy gets what the person chooses, what a mirror has of its own, or what has the same effect. */
export type Treatment = 'kept' | 'translated' | 'dropped' | 'refused';

type Treatments = Readonly<Record<CopyWay, Treatment>>;

interface StreamTreatments extends Treatments {
  /** With it, a stream stores or sends messages of its own accord, so it is off while the stream is closed. */
  readonly isActive?: true;
  /** Servers refuse it on a mirror. */
  readonly isNotOnMirrors?: true;
}

const kept = {
  snapshot: 'kept',
  mirror: 'kept',
  failover: 'kept',
  recovery: 'kept',
  restore: 'kept',
  resend: 'kept',
} as const;
/** A promoted mirror keeps its own. */
const ofMirror = { ...kept, failover: 'translated' } as const;
const chosen = { ...ofMirror, snapshot: 'translated', mirror: 'translated' } as const;
/** It gives a message more meaning than a mirror or a second publish keeps. */
const bySnapshot = { ...kept, mirror: 'refused', failover: 'refused', recovery: 'refused' } as const;
const onlyRestored = { ...bySnapshot, snapshot: 'refused' } as const;
const notOnMirrors = { isNotOnMirrors: true } as const;
const active = { ...notOnMirrors, isActive: true } as const;

export const streamTreatments: Readonly<Record<StreamField, StreamTreatments>> = {
  name: { ...chosen, restore: 'translated' },
  description: ofMirror,
  subjects: { ...kept, ...notOnMirrors, restore: 'translated' },
  retention: chosen,
  storage: chosen,
  replicas: { ...chosen, restore: 'translated' },
  maxAge: { ...ofMirror, restore: 'translated' },
  maxBytes: ofMirror,
  maxMsgs: ofMirror,
  maxMsgsPerSubject: ofMirror,
  maxMsgSize: ofMirror,
  discard: ofMirror,
  discardNewPerSubject: ofMirror,
  maxConsumers: ofMirror,
  // With a limit on unacknowledged messages, servers refuse the consumer through which a mirror reads.
  consumerLimits: { ...ofMirror, mirror: 'refused' },
  placement: { ...chosen, restore: 'translated' },
  // A copy would not know how far it has read its upstreams.
  mirror: { ...kept, snapshot: 'refused', mirror: 'refused', failover: 'dropped', restore: 'dropped' },
  sources: { ...onlyRestored, ...notOnMirrors, restore: 'dropped' },
  subjectTransform: { ...kept, ...active },
  // Its messages name their stream, and the temporary stream of a conversion by a mirror takes writes.
  republish: { ...kept, ...active, mirror: 'refused', restore: 'dropped' },
  denyDelete: ofMirror,
  denyPurge: ofMirror,
  sealed: { ...onlyRestored, resend: 'refused' },
  duplicateWindow: ofMirror,
  // Its publishers could not notice that the stream is closed.
  noAck: { ...onlyRestored, resend: 'refused' },
  allowRollup: bySnapshot,
  allowMsgTtl: bySnapshot,
  // A message that expired while the stream was closed would leave no marker.
  subjectDeleteMarkerTtl: { ...onlyRestored, ...active },
  allowMsgCounter: { ...bySnapshot, ...notOnMirrors, resend: 'refused' },
  allowAtomicPublish: { ...kept, ...notOnMirrors },
  allowBatchPublish: { ...kept, ...notOnMirrors },
  // Schedules go on firing in a closed stream.
  allowMsgSchedules: { ...onlyRestored, ...notOnMirrors },
  // A mirror in the same account then answers its origin's readers, with old values.
  allowDirect: { ...ofMirror, mirror: 'refused' },
  mirrorDirect: { ...kept, failover: 'dropped', restore: 'dropped' },
  compression: chosen,
  firstSeq: { ...kept, ...notOnMirrors, snapshot: 'dropped', mirror: 'dropped', failover: 'dropped' },
  persistMode: chosen,
  metadata: { ...ofMirror, restore: 'translated' },
};

/** A consumer that cannot be restored or reset to its position is created to start there. */
const ofStart = 'translated';

/** In a conversion or a failover. The other ways leave consumers alone, or restore them as they are. */
export const consumerTreatments: Readonly<Record<ConsumerField, Treatment>> = {
  durableName: 'kept',
  name: 'kept',
  description: 'kept',
  filterSubject: 'kept',
  filterSubjects: 'kept',
  deliverPolicy: ofStart,
  optStartSeq: ofStart,
  optStartTime: ofStart,
  replayPolicy: 'kept',
  headersOnly: 'kept',
  ackPolicy: 'kept',
  ackWait: 'kept',
  maxDeliver: 'kept',
  backoff: 'kept',
  maxAckPending: 'kept',
  sampleFrequency: 'kept',
  maxWaiting: 'kept',
  maxRequestBatch: 'kept',
  maxRequestExpires: 'kept',
  maxRequestMaxBytes: 'kept',
  deliverSubject: 'kept',
  deliverGroup: 'kept',
  rateLimit: 'kept',
  flowControl: 'kept',
  heartbeat: 'kept',
  replicas: 'translated',
  memoryStorage: 'kept',
  priorityPolicy: 'kept',
  priorityGroups: 'kept',
  priorityTimeout: 'kept',
  inactiveThreshold: 'kept',
  pauseUntil: 'kept',
  metadata: 'kept',
  direct: 'refused',
  sourcing: 'refused',
};

type Parsed<Config> = Pick<ParsedConfig<Config>, 'config' | 'unknown'> & Partial<ParsedConfig<Config>>;

/** The names, as the servers write them, of the stream's settings that rule this way out. */
export function refusedSettings(way: CopyWay, stream: Parsed<StreamConfig>): readonly string[] {
  return refusedAmong(streamFields, stream, (field) => streamTreatments[field][way]);
}

export function refusedConsumerSettings(consumer: Parsed<ConsumerConfig>): readonly string[] {
  return refusedAmong(consumerFields, consumer, (field) => consumerTreatments[field]);
}

/** The names, as the servers write them, of the stream settings that meet a condition. */
export function settingsWhere(holds: (treatments: StreamTreatments) => boolean | undefined): readonly string[] {
  return fieldsOf(streamFields).flatMap((field) => (holds(streamTreatments[field]) ? streamFields[field].wire : []));
}

function refusedAmong<Field extends string>(
  fields: Readonly<Record<Field, Shapes[string]>>,
  { config, unknown, misread = [] }: Parsed<Readonly<Record<Field, unknown>>>,
  treatmentOf: (field: Field) => Treatment,
): readonly string[] {
  const isOn = (field: Field) => !deepEqual(config[field], fields[field].default);
  const refused = fieldsOf(fields).filter((field) => treatmentOf(field) === 'refused' && isOn(field));
  const unread = [...unknown.filter(({ value }) => !isEmpty(value)), ...misread];
  return [...refused.map((field) => fields[field].wire), ...unread.map(({ path }) => path.join('.'))];
}

function fieldsOf<Field extends string>(fields: Readonly<Record<Field, unknown>>): readonly Field[] {
  return Object.keys(fields).filter((name): name is Field => name in fields);
}

function isEmpty(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? Object.values(value).every(isEmpty) : !value;
}
