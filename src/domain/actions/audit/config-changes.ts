import { isRecord } from '#lib/is-record.ts';
import { count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { goDuration, millisecond } from '#domain/config/schema/duration.ts';
import type { AssetConfig } from '#domain/replies/client-event.ts';
import type { ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { ChangedField } from './activity.ts';

/** The timeline keeps hundreds of changes, and a list of subjects can have any length. */
const maxChanges = 20;
const maxValueLength = 200;

/** The fields that differ. */
export function configChanges(before: AssetConfig, after: AssetConfig): readonly ChangedField[] {
  const [old, fresh] = [textsOf(before), textsOf(after)];
  return [...new Set([...fresh.keys(), ...old.keys()])]
    .filter((field) => old.get(field) !== fresh.get(field))
    .slice(0, maxChanges)
    .map((field) => ({ field: shorten(field), from: valueOf(old, field), to: valueOf(fresh, field) }));
}

function valueOf(texts: ReadonlyMap<string, string>, field: string): string | null {
  const text = texts.get(field);
  return text === undefined ? null : shorten(text);
}

function shorten(text: string): string {
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength - 1)}…` : text;
}

/** Servers maintain these themselves. */
const ignored = /^(metadata\._nats\.|pause_until$)/;
/** Fields of `other` that are in nanoseconds. */
const durations =
  /(^|limits\.)(duplicate_window|inactive_threshold|idle_heartbeat|max_expires|backoff|priority_timeout|\w+_ttl)$/;

/** Every field that is set, by its path. Servers of different versions omit different zeros, so none counts as set. */
function textsOf(config: AssetConfig): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  const add = (path: string, value: unknown) => {
    if (ignored.test(path)) return;
    if (isRecord(value)) for (const [key, inner] of Object.entries(value)) add(`${path}.${key}`, inner);
    else if (value && textOf(path, value) !== '') texts.set(path, textOf(path, value));
  };
  const typed = 'subjects' in config ? streamFields(config) : consumerFields(config);
  for (const [field, value] of Object.entries({ ...typed, ...config.other })) add(field, value);
  return texts;
}

function textOf(path: string, value: unknown): string {
  if (Array.isArray(value)) return value.map((item: unknown) => textOf(path, item)).join(', ');
  const isInteger = typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value));
  if (isInteger) return durations.test(path) ? goDuration(count(BigInt(value))) : String(value);
  if (typeof value === 'string') return value;
  return JSON.stringify(value, (_, inner: unknown) => (typeof inner === 'bigint' ? String(inner) : inner));
}

function durationOf(ms: DurationMs | 'unlimited' | null): string | null {
  if (typeof ms !== 'number') return ms;
  return goDuration(count(BigInt(Math.round(ms * 1000)) * BigInt(millisecond / 1000)));
}

function streamFields(config: ReportedStreamConfig) {
  return {
    subjects: config.subjects,
    description: config.description,
    retention: config.retention,
    storage: config.storage,
    num_replicas: config.replicas,
    max_msgs: config.maxMessages,
    max_bytes: config.maxBytes,
    max_age: durationOf(config.maxAge),
    max_msgs_per_subject: config.maxMessagesPerSubject,
    max_msg_size: config.maxMessageSize,
    max_consumers: config.maxConsumers,
    discard: config.discard,
    sealed: config.sealed,
  };
}

function consumerFields(config: ReportedConsumerConfig) {
  return {
    description: config.description,
    deliver_subject: config.deliverSubject,
    ack_policy: config.ackPolicy,
    deliver_policy: config.deliverPolicy,
    filter_subjects: config.filterSubjects,
    num_replicas: config.replicas,
    mem_storage: config.memory,
    max_ack_pending: config.maxAckPending,
    ack_wait: durationOf(config.ackWait),
    max_deliver: config.maxDeliver,
  };
}
