import { describe, expect, it } from 'vitest';
import { limitsOf } from '#testing/server-limits.ts';
import { streamName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { compareConsumerConfig, type CurrentConsumer } from './compare-consumer.ts';
import { consumerConfig } from './fields.ts';
import { readConsumerConfig } from './wire.ts';

const world = {
  version: parseVersion('2.15.1'),
  stream: streamConfig({ name: 'S', subjects: ['S.>'], replicas: 3 }),
  versions: [],
  consumers: [],
  limits: null,
  serverLimits: null,
};
const hold = (asked: object, present: CurrentConsumer | null = null) =>
  compareConsumerConfig(JSON.stringify(asked), present, streamName('S'), world);
const standard = { durable_name: 'C', ack_policy: 'explicit' };
const reported = (more: object = {}): CurrentConsumer => ({
  ...readConsumerConfig({
    ...standard,
    name: 'C',
    deliver_policy: 'all',
    replay_policy: 'instant',
    ack_wait: 30_000_000_000,
    max_deliver: -1,
    max_waiting: 512,
    max_ack_pending: 1000,
    ...more,
  }),
  created: 'then',
});

describe('a requested consumer', () => {
  it('is sent with the create action', () => {
    const held = hold(standard);
    expect(JSON.parse(held.body ?? '')).toMatchObject({ stream_name: 'S', action: 'create', config: standard });
    expect(held).toMatchObject({ name: 'C', present: null, problems: [] });
    expect(held.cli).toContain('nats consumer add S C');
  });

  it("reports its problems using the server's field names", () => {
    expect(hold({ ...standard, filter_subject: 'S.a', filter_subjects: ['S.b'] }).problems).toContainEqual(
      expect.objectContaining({ rule: 'filtersGivenTwice' }),
    );
    expect(hold({ ...standard, deliver_policy: 'by_start_sequence' }).problems[0]?.field).toMatch(
      /^opt_start_seq|deliver_policy$/,
    );
  });

  it("does not differ from the server's effective configuration", () => {
    expect(hold(standard, reported())).toMatchObject({ changes: [], differing: [] });
    // An omitted value defaults to the account limit, which is not read.
    expect(hold(standard, reported({ max_ack_pending: 100 })).differing).toEqual([]);
    expect(hold({ ...standard, max_ack_pending: 5 }, reported()).differing).toEqual(['max_ack_pending']);
  });

  it('is not updated if one of its fields cannot be read, since that field would be lost', () => {
    const held = hold({ ...standard, max_deliver: 4 }, reported({ replay_policy: 'of_tomorrow' }));
    expect(held.problems).toEqual([{ rule: 'unknownWord', field: 'replay_policy' }]);
  });

  it('is updated as a whole, except for its pause', () => {
    const held = hold(
      { ...standard, max_deliver: 4 },
      reported({ pause_until: '2040-01-02T03:04:05Z', of_tomorrow: 1 }),
    );
    expect(JSON.parse(held.body ?? '')).toMatchObject({
      action: 'update',
      config: { max_deliver: 4, pause_until: '2040-01-02T03:04:05Z', of_tomorrow: 1 },
    });
    expect(held.changes.map(({ field }) => field)).toEqual(['max_deliver']);
  });

  it('may have an unrequested batch limit when the servers do not report theirs', () => {
    const differing = (serverLimits: ServerLimits | null) =>
      compareConsumerConfig(JSON.stringify(standard), reported({ max_batch: 100 }), streamName('S'), {
        ...world,
        serverLimits,
      }).differing;
    expect(differing(null)).toEqual([]);
    expect(differing(limitsOf({ maxRequestBatch: 100 }))).toEqual([]);
    expect(differing(limitsOf())).toEqual(['max_batch']);
  });

  it('has an empty name if none is given, and is rejected if it is not JSON', () => {
    expect(hold({ ack_policy: 'explicit' }).name).toBe('');
    expect(compareConsumerConfig('[', null, streamName('S'), world)).toMatchObject({
      body: null,
      problems: [{ rule: 'notJson' }],
    });
    expect(consumerConfig({}).name).toBe('');
  });
});
