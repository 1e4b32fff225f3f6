import { serverName, type ServerName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { GroupFacts } from '#domain/replies/raft.ts';
import {
  counter,
  field,
  fields,
  Mismatch,
  nameOrNull,
  nanoseconds,
  optional,
  size,
  text,
  timeOrNull,
} from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';
import { groupFacts } from '#wire/raft.ts';

/** The parts of `STREAM.INFO` that are needed to compare replicas. */
export interface ReplicatedStream {
  readonly group: GroupFacts;
  readonly replicas: number;
  readonly retention: string;
  readonly lastSeq: number;
  /** These two are 0 without a limit. */
  readonly maxAge: DurationMs;
  readonly maxInactivity: DurationMs;
  readonly reportedAt: ServerMs | null;
}

export const replicatedStreamReply = apiFamily<ReplicatedStream>('STREAM.INFO', (reply) => {
  const config = field(reply, 'config', fields);
  const lastSeq = field(field(reply, 'state', fields), 'last_seq', counter);
  if (typeof lastSeq !== 'number') throw new Mismatch('last_seq: too high');
  return {
    group: groupFacts(optional(reply, 'cluster', fields, {})),
    replicas: optional(config, 'num_replicas', size, 1),
    retention: field(config, 'retention', text),
    lastSeq,
    maxAge: optional(config, 'max_age', nanoseconds, 0),
    maxInactivity: optional(optional(config, 'consumer_limits', fields, {}), 'inactive_threshold', nanoseconds, 0),
    reportedAt: optional(reply, 'ts', timeOrNull, null),
  };
});

export interface PlacedConsumer {
  readonly server: ServerName | null;
  /** Set by a server's `max_request_batch`. 0: no limit. */
  readonly maxBatch: number;
}

export const placedConsumerReply = apiFamily<PlacedConsumer>('CONSUMER.CREATE', (reply) => ({
  server: optional(optional(reply, 'cluster', fields, {}), 'leader', nameOrNull(serverName), null),
  maxBatch: optional(field(reply, 'config', fields), 'max_batch', size, 0),
}));
