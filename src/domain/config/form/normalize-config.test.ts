import { describe, expect, it } from 'vitest';
import { isRecord } from '#lib/is-record.ts';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { test } from '#testing/property.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import { readConfig } from '#domain/config/schema/read.ts';
import { writeConfig } from '#domain/config/schema/write.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { normalizeConfig } from './normalize-config.ts';

const read = (json: object) => readConfig(streamFields, normalizeConfig(streamFields, isRecord(json) ? json : {}));
const hour = 3_600_000_000_000;

test.prop([anyConfig(streamFields)])("leaves a configuration in the server's format unchanged", (config) => {
  const json = writeConfig(streamFields, config);
  expect(normalizeConfig(streamFields, json)).toEqual(json);
});

describe('accepts unambiguous values', () => {
  it.each<[object, object]>([
    [{ max_age: '24h' }, { maxAge: 24 * hour }],
    [
      { max_age: '1h30m', duplicate_window: '90s' },
      { maxAge: 1.5 * hour, duplicateWindow: 90_000_000_000 },
    ],
    [
      { num_replicas: '3', max_msgs: '-1' },
      { replicas: 3, maxMsgs: 'unlimited' },
    ],
    [{ first_seq: '18446744073709551615' }, { firstSeq: 2n ** 64n - 1n }],
    [
      { max_bytes: '10GiB', max_msg_size: '1000' },
      { maxBytes: 10 * 1024 ** 3, maxMsgSize: 1000 },
    ],
    [
      { storage: 'File', retention: 'Work Queue' },
      { storage: 'file', retention: 'workqueue' },
    ],
    [
      { deny_delete: 'true', sealed: 'false' },
      { denyDelete: true, sealed: false },
    ],
    [{ subjects: 'orders.>' }, { subjects: ['orders.>'] }],
    [
      { name: 2026, metadata: { version: 3, checked: true } },
      { name: '2026', metadata: { version: '3', checked: 'true' } },
    ],
    [
      { Name: 'S', MAX_AGE: hour, numReplicas: 3 },
      { name: 'S', maxAge: hour, replicas: 3 },
    ],
    [
      { mirror: { Name: 'M', optStartSeq: '7' }, consumer_limits: { inactive_threshold: '1m' } },
      { mirror: { name: 'M', optStartSeq: 7 }, consumerLimits: { inactiveThreshold: 60_000_000_000 } },
    ],
  ])('%j', (json, config) => {
    expect(read(json)).toMatchObject({ config, unknown: [], misread: [] });
  });

  it('in a consumer configuration too', () => {
    const json = { ack_policy: 'Explicit', ack_wait: '30s', backoff: ['1s', '1m'], deliver_policy: 'LAST_PER_SUBJECT' };
    expect(readConfig(consumerFields, normalizeConfig(consumerFields, json))).toMatchObject({
      config: {
        ackPolicy: 'explicit',
        ackWait: 30_000_000_000,
        backoff: [1_000_000_000, 60_000_000_000],
        deliverPolicy: 'last_per_subject',
      },
      misread: [],
    });
  });
});

describe('rejects ambiguous values', () => {
  it.each<[object, string]>([
    // Seconds or nanoseconds? A month or a minute? Units of 1000 or 1024 bytes?
    [{ max_age: '86400' }, 'max_age'],
    [{ max_age: '1M' }, 'max_age'],
    [{ max_bytes: '1GB' }, 'max_bytes'],
    [{ max_msgs: '1.000' }, 'max_msgs'],
    [{ max_msgs: 'many' }, 'max_msgs'],
    [{ num_replicas: 'three' }, 'num_replicas'],
    [{ num_replicas: 1.5 }, 'num_replicas'],
    [{ subjects: 'a.b, c.d' }, 'subjects'],
    [{ description: 1.1 }, 'description'],
    [{ sealed: 1 }, 'sealed'],
    [{ retention: 'some' }, 'retention'],
    [{ sources: [{ opt_start_seq: 'x' }] }, 'sources.0.opt_start_seq'],
  ])('%j', (json, path) => {
    expect(read(json).misread.map((one) => one.path.join('.'))).toEqual([path]);
  });
});
