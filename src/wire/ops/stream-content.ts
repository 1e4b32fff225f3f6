import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import type { Count, Limit } from '#domain/base/count.ts';
import { serverName, type ServerName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import {
  counter,
  entries,
  field,
  fields,
  flag,
  limit,
  Mismatch,
  nameOrNull,
  nanoseconds,
  optional,
  rows,
  size,
  text,
  time,
  type ReplyFields,
} from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';
import { streamState } from '#wire/stream.ts';

/** The parts of `STREAM.INFO` that are needed to browse a stream. */
export const streamFactsReply = apiFamily('STREAM.INFO', factsIn);

function factsIn(reply: ReplyFields): Omit<StreamFacts, 'asOf'> {
  const config = field(reply, 'config', fields);
  return {
    ...field(reply, 'state', streamState),
    allowDirect: optional(config, 'allow_direct', flag, false),
    replicas: optional(config, 'num_replicas', size, 1),
    sealed: optional(config, 'sealed', flag, false),
    denyDelete: optional(config, 'deny_delete', flag, false),
    denyPurge: optional(config, 'deny_purge', flag, false),
    mirrorOf: optional(config, 'mirror', mirrorName, null),
  };
}

/** What decides how a long range of a stream is read, and how fast. */
export interface StreamToRead extends Omit<StreamFacts, 'asOf'> {
  readonly created: ServerMs | null;
  readonly hasLimitsRetention: boolean;
  readonly leader: ServerName | null;
  readonly maxConsumers: Limit;
  /** For its consumers. 0: no limit. */
  readonly maxInactivity: DurationMs;
  /** By the leader's clock, with the fraction of a millisecond. 0: not reported. */
  readonly handledAt: number;
}

export const streamToReadReply = apiFamily<StreamToRead>('STREAM.INFO', (reply) => {
  const config = field(reply, 'config', fields);
  const [, fraction = ''] = /\.\d{3}(\d*)/.exec(optional(reply, 'ts', text, '')) ?? [];
  return {
    ...factsIn(reply),
    created: optional(reply, 'created', time, null),
    hasLimitsRetention: optional(config, 'retention', text, '') === 'limits',
    leader: optional(optional(reply, 'cluster', fields, {}), 'leader', nameOrNull(serverName), null),
    maxConsumers: optional(config, 'max_consumers', limit, 0),
    maxInactivity: optional(optional(config, 'consumer_limits', fields, {}), 'inactive_threshold', nanoseconds, 0),
    handledAt: optional(reply, 'ts', time, 0) + Number(`0.${fraction}`),
  };
});

/** `STREAM.INFO` with `deleted_details`. */
export interface DeletedDetails {
  readonly firstSeq: Count;
  readonly lastSeq: Count;
  /** In ascending order. */
  readonly deleted: readonly Count[];
  /** No other reply reports lost messages. */
  readonly lost: number;
}

export const deletedDetailsReply = apiFamily<DeletedDetails>('STREAM.INFO', (reply) => {
  const state = field(reply, 'state', fields);
  const { firstSeq, lastSeq, lost } = streamState(state);
  return { firstSeq, lastSeq, lost, deleted: optional(state, 'deleted', sequences, []) };
});

/** One page of `STREAM.INFO` with `subjects_filter`. */
export interface SubjectsReply {
  /** Total number of matching subjects. The server omits it if there are none. */
  readonly total: number;
  readonly subjects: readonly (readonly [subject: string, messages: Count])[];
}

const subjectsOf = (reply: ReplyFields): SubjectsReply => ({
  total: optional(reply, 'total', size, 0),
  subjects: field(reply, 'state', (state) => optional(fields(state), 'subjects', entries(subjectEntry), noSubjects)),
});

export const subjectsReply = apiFamily('STREAM.INFO', subjectsOf);

/** The subjects of an object store, plus whether it can receive messages other than by upload. */
export interface StoreSubjects extends SubjectsReply {
  readonly created: ServerMs;
  /** It has a mirror or sources. */
  readonly hasUpstream: boolean;
}

export const storeSubjectsReply = apiFamily<StoreSubjects>('STREAM.INFO', (reply) => {
  const config = field(reply, 'config', fields);
  const isCopy = optional(config, 'mirror', fields, null) !== null || rows(config, 'sources', fields).length > 0;
  return { ...subjectsOf(reply), created: field(reply, 'created', time), hasUpstream: isCopy };
});

const noSubjects: readonly (readonly [string, Count])[] = [];

function subjectEntry(subject: string, messages: unknown): readonly [string, Count] {
  return [subject, counter(messages)];
}

/** Bypasses the usual list limit, because up to half a million sequences are requested. */
function sequences(value: unknown): readonly Count[] {
  if (!Array.isArray(value)) throw new Mismatch('not a list');
  return value.map(counter);
}

function mirrorName(value: unknown): string {
  return field(fields(value) satisfies ReplyFields, 'name', text);
}
