import { count, type Count, type Limit } from '#domain/base/count.ts';
import { streamPlace, type ConsumerName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { plain } from '#domain/config/schema/write.ts';
import type { ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { ConsumerStart } from './rows.ts';

/** A stream cannot be created sealed. */
export function createStreamAgain(stream: StreamKey, config: ReportedStreamConfig): Command {
  const { domain, account, name } = streamPlace(stream);
  const settings = {
    name,
    description: config.description,
    subjects: config.subjects,
    retention: config.retention,
    storage: config.storage,
    discard: config.discard,
    num_replicas: config.replicas,
    max_msgs: limitOf(config.maxMessages),
    max_bytes: limitOf(config.maxBytes),
    max_age: nanoseconds(config.maxAge),
    max_msgs_per_subject: limitOf(config.maxMessagesPerSubject),
    max_msg_size: limitOf(config.maxMessageSize),
    max_consumers: limitOf(config.maxConsumers),
    ...config.other,
  };
  return { kind: 'streamCreate', domain, account, config: jsonText(plain(settings)) };
}

/** The fields that make a consumer start there; `null` if it keeps its saved deliver policy. */
export function startSettings({ deliverPolicy }: ReportedConsumerConfig, start: ConsumerStart) {
  if (start.kind === 'unknown' || start.kind === 'streamMissing') return null;
  const sequence = start.kind === 'position' && start.sequence > 1 ? start.sequence : null;
  if (sequence === null && deliverPolicy === 'all') return null;
  const policy = sequence === null ? 'all' : 'by_start_sequence';
  return { deliver_policy: policy, opt_start_seq: sequence, opt_start_time: null };
}

/** It comes back without a pause. `start`: `null` for its saved deliver policy. */
export function createConsumerAgain(
  stream: StreamKey,
  name: ConsumerName,
  config: ReportedConsumerConfig,
  start: ConsumerStart | null,
): Command {
  const { filterSubjects } = config;
  const settings = {
    durable_name: name,
    description: config.description,
    deliver_subject: config.deliverSubject,
    ack_policy: config.ackPolicy,
    deliver_policy: config.deliverPolicy,
    ...(filterSubjects.length === 1 ? { filter_subject: filterSubjects[0] } : { filter_subjects: filterSubjects }),
    num_replicas: config.replicas,
    mem_storage: config.memory,
    // Without acks, servers report no limit.
    max_ack_pending: config.ackPolicy === 'none' ? null : limitOf(config.maxAckPending),
    ack_wait: nanoseconds(config.ackWait),
    max_deliver: limitOf(config.maxDeliver),
    ...config.other,
    pause_until: null,
    ...(start && startSettings(config, start)),
  };
  return { kind: 'consumerCreate', stream, config: jsonText(plain(settings)) };
}

const limitOf = (limit: Limit): Count => (limit === 'unlimited' ? -1 : limit);

function nanoseconds(ms: DurationMs | 'unlimited' | null): Count {
  if (typeof ms !== 'number') return 0;
  const whole = Math.floor(ms);
  return count(BigInt(whole) * 1_000_000n + BigInt(Math.round((ms - whole) * 1e6)));
}
