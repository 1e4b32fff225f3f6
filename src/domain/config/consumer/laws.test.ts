import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { fc, test } from '#testing/property.ts';
import { limitsOf } from '#testing/server-limits.ts';
import { streamName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import { minute, second } from '#domain/config/schema/duration.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Limits } from '#domain/config/stream/context.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { compareConsumerConfig } from './compare-consumer.ts';
import { consumerChanges } from './diff.ts';
import { effectiveConsumer } from './effective.ts';
import { consumerConfig, consumerFields, type ConsumerConfig } from './fields.ts';
import { consumerRules } from './rules.ts';
import { validateConsumer } from './validate.ts';
import { consumerSettings, readConsumerConfig } from './wire.ts';

const stream = streamConfig({ name: 'S', subjects: ['s.>'], replicas: 3 });
const world = {
  version: parseVersion('2.15.1'),
  versions: [],
  stream,
  consumers: [],
  limits: null,
  serverLimits: null,
};
const any = anyConfig(consumerFields);
const effective = (given: Partial<ConsumerConfig>, limits: Limits | null = null, of = stream) =>
  effectiveConsumer(consumerConfig(given), { version: world.version, stream: of, limits, serverLimits: null });

describe('the effective configuration', () => {
  test.prop([any])('is idempotent', (config) => {
    const once = effectiveConsumer(config, { version: world.version, stream, limits: null, serverLimits: null });
    expect(effectiveConsumer(once, { version: world.version, stream, limits: null, serverLimits: null })).toEqual(once);
  });

  test.prop([any])('raises no warnings about overridden or doubtful limits', (config) => {
    const once = effectiveConsumer(config, { version: world.version, stream, limits: null, serverLimits: null });
    const rules = validateConsumer(once, { ...world, edited: null }).map(({ rule }) => rule);
    for (const rule of ['limitBelowMinusOne', 'flowHeartbeatOverruled', 'ackWaitOverruled'] as const)
      expect(rules).not.toContain(rule);
  });

  it('has defaults within the server and account limits', () => {
    const serverLimits = limitsOf({ maxAckPending: 500, maxRequestBatch: 100 });
    const filled = (given: Partial<ConsumerConfig>) =>
      effectiveConsumer(consumerConfig(given), { version: world.version, stream, limits: null, serverLimits });
    expect(filled({ ackPolicy: 'explicit' })).toMatchObject({ maxAckPending: 500, maxRequestBatch: 100 });
    expect(filled({ ackPolicy: 'explicit', maxAckPending: 'unlimited' })).toMatchObject({ maxAckPending: 'unlimited' });
    expect(filled({ ackPolicy: 'explicit', deliverSubject: 'to.me' })).toMatchObject({ maxRequestBatch: 0 });
  });

  it.each<[Partial<ConsumerConfig>, Partial<ConsumerConfig>]>([
    [{ ackPolicy: 'explicit' }, { ackWait: 30 * second, maxAckPending: 1_000, maxWaiting: 512 }],
    [{ ackPolicy: 'all' }, { ackWait: 30 * second, maxAckPending: 1_000 }],
    [{ ackPolicy: 'none' }, { ackWait: 0, maxAckPending: 0 }],
    [{ ackPolicy: 'none', backoff: [minute, second] }, { ackWait: minute }],
    [{ ackPolicy: 'explicit', backoff: [0, minute] }, { ackWait: 0 }],
    [{ ackPolicy: 'explicit', ackWait: -1 }, { ackWait: -1 }],
    [{ deliverSubject: 'to.me' }, { maxWaiting: 0 }],
    [{ deliverSubject: 'to.me', maxWaiting: -7 }, { maxWaiting: 0 }],
    [{ maxDeliver: 0 }, { maxDeliver: 'unlimited' }],
    [{ maxDeliver: -9 }, { maxDeliver: 'unlimited' }],
    [{ maxAckPending: -9 }, { maxAckPending: 'unlimited' }],
    [
      { ackPolicy: 'flow_control', heartbeat: minute },
      { heartbeat: second, flowControl: true, ackWait: 0 },
    ],
    [{ priorityPolicy: 'pinned_client', priorityTimeout: -1 }, { priorityTimeout: 2 * minute }],
    [{ priorityPolicy: 'overflow', priorityTimeout: 0 }, { priorityTimeout: 0 }],
    [{ durableName: 'C' }, { name: 'C', durableName: 'C' }],
    [{ name: 'E' }, { name: 'E', durableName: '' }],
  ])('of %j is %j', (given, expected) => {
    expect(effective(given)).toMatchObject(expected);
  });

  it('takes unset values from the stream limits, then the account limits', () => {
    const limits = (maxAckPending: number): Limits => ({
      kind: 'flat',
      limits: {
        ...{ maxMemory: 0, maxStorage: 0, maxStreams: 0, maxConsumers: 0, maxAckPending },
        ...{ memoryMaxStreamBytes: 0, storageMaxStreamBytes: 0, maxBytesRequired: false },
      },
    });
    const strict = { ...stream, consumerLimits: { inactiveThreshold: minute, maxAckPending: 50 } };
    const explicit = { ackPolicy: 'explicit' } as const;
    expect(effective(explicit, limits(999)).maxAckPending).toBe(999);
    expect(effective(explicit, limits(1_001)).maxAckPending).toBe(1_000);
    expect(effective(explicit, limits(0)).maxAckPending).toBe(1_000);
    expect(effective(explicit, limits(10), strict)).toMatchObject({ maxAckPending: 50, inactiveThreshold: minute });
    expect(effective({ ...explicit, maxAckPending: 7, inactiveThreshold: second }, null, strict)).toMatchObject({
      maxAckPending: 7,
      inactiveThreshold: second,
    });
    expect(effective({ ackPolicy: 'none' }, null, strict).maxAckPending).toBe(50);
  });
});

describe('an arbitrary configuration', () => {
  test.prop([any, fc.option(any), fc.constantFrom('2.9.10', '2.10.27', '2.12.0', '2.14.1', '2.15.1')])(
    'is validated without throwing, and each problem is a known rule with existing fields',
    (config, edited, version) => {
      for (const { rule, fields, code, severity } of validateConsumer(config, {
        ...world,
        version: parseVersion(version),
        edited,
      })) {
        expect(consumerRules[rule].severity).toBe(severity);
        expect([consumerRules[rule].code, null]).toContain(code);
        for (const path of fields) expect(Object.keys(consumerFields)).toContain(path.split('.')[0]);
      }
    },
  );

  test.prop([any, any])('differs from another in exactly the fields that turn one into the other', (before, after) => {
    const changes = consumerChanges(before, after);
    const patch = Object.fromEntries(changes.map((change) => [change.field, change.after]));
    expect({ ...before, ...patch }).toEqual(after);
    const back = consumerChanges(after, before);
    expect(back.map(({ field }) => field)).toEqual(changes.map(({ field }) => field));
    expect(back.map((change) => change.after)).toEqual(changes.map((change) => change.before));
    expect(consumerChanges(before, structuredClone(before))).toEqual([]);
  });

  test.prop([any])('does not differ from its effective configuration', (config) => {
    const asked = jsonText(consumerSettings(config));
    const there = readConsumerConfig(consumerSettings(effectiveConsumer(config, world)));
    const present = { ...there, unknown: [], created: 'then' };
    const held = compareConsumerConfig(asked, present, streamName('S'), world);
    expect(held).toMatchObject({ changes: [], differing: [] });
  });
});
