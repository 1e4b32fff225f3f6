import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ConsumerFacts, PriorityGroup } from '#domain/config/consumer/info.ts';
import { readConsumerConfig } from '#domain/config/consumer/wire.ts';
import {
  counter,
  field,
  fields,
  flag,
  nameOrNull,
  nanoseconds,
  optional,
  rows,
  text,
  textOrNull,
  timeOrNull,
  type ReplyFields,
} from '#wire/decode.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily } from '#wire/family.ts';

/** `CONSUMER.INFO`: the consumer's state and configuration. */
export const consumerInfoReply = apiFamily<ConsumerInfoResult>('CONSUMER.INFO', consumerInfoOf);

export function consumerInfoOf(reply: ReplyFields): ConsumerInfoResult {
  const given = field(reply, 'config', fields);
  return { facts: factsOf(reply, given), ...readConsumerConfig(exact(given)) };
}

function factsOf(reply: ReplyFields, config: ReplyFields): ConsumerFacts {
  const delivered = field(reply, 'delivered', fields);
  const ackFloor = field(reply, 'ack_floor', fields);
  const cluster = optional(reply, 'cluster', fields, {});
  return {
    created: optional(reply, 'created', text, ''),
    leader: optional(cluster, 'leader', nameOrNull(serverName), null),
    delivered: sequencePair(delivered),
    ackFloor: sequencePair(ackFloor),
    lastAcknowledged: optional(ackFloor, 'last_active', timeOrNull, null),
    ackPending: optional(reply, 'num_ack_pending', counter, 0),
    redelivered: optional(reply, 'num_redelivered', counter, 0),
    waiting: optional(reply, 'num_waiting', counter, 0),
    pending: optional(reply, 'num_pending', counter, 0),
    pushBound: optional(reply, 'push_bound', flag, false),
    paused: optional(reply, 'paused', flag, false),
    pauseUntil: optional(config, 'pause_until', timeOrNull, null),
    pauseLeft: optional(reply, 'pause_remaining', nanoseconds, null),
    reportedAt: optional(reply, 'ts', timeOrNull, null),
    deliverPolicy: optional(config, 'deliver_policy', text, 'all'),
    startSequence: optional(config, 'opt_start_seq', counter, 0),
    isPush: optional(config, 'deliver_subject', textOrNull, null) !== null,
    priorityPolicy: optional(config, 'priority_policy', text, 'none'),
    priorityGroups: groupsOf(reply, config),
    internal: optional(config, 'direct', flag, false) || optional(config, 'sourcing', flag, false),
  };
}

function sequencePair(at: ReplyFields) {
  return { consumerSeq: field(at, 'consumer_seq', counter), streamSeq: field(at, 'stream_seq', counter) };
}

/** The groups come from the configuration. Their pinned clients are reported separately. */
function groupsOf(reply: ReplyFields, config: ReplyFields): readonly PriorityGroup[] {
  const pinned = new Map(rows(reply, 'priority_groups', pinnedGroup).map((one) => [one.name, one]));
  return rows(config, 'priority_groups', text).map(
    (group) => pinned.get(group) ?? { name: group, client: null, since: null },
  );
}

function pinnedGroup(value: unknown): PriorityGroup {
  const group = fields(value);
  const client = optional(group, 'pinned_client_id', textOrNull, null);
  return {
    name: field(group, 'group', text),
    client,
    since: client === null ? null : optional(group, 'pinned_ts', timeOrNull, null),
  };
}
