import { describe, expect, it } from 'vitest';
import { parseVersion } from '#domain/base/version.ts';
import { consumerConfig, consumerFields } from '#domain/config/consumer/fields.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { streamTemplates } from '#domain/config/stream/templates.ts';
import { locksOf } from './field-locks.ts';

const newest = parseVersion('2.15.1');

describe('locked fields', () => {
  it('are empty when creating an asset', () => {
    expect(locksOf(streamFields, null, newest).size).toBe(0);
  });

  it('of a plain stream are its identity, its storage settings and the absent mirror', () => {
    const locks = locksOf(streamFields, streamConfig({ name: 'S' }), newest);
    expect(Object.fromEntries(locks)).toEqual({
      name: 'identity',
      storage: 'stored',
      mirror: 'onlyRemoved',
      allowMsgCounter: 'stored',
      firstSeq: 'noEffect',
      persistMode: 'stored',
    });
  });

  it('include one-way flags once they are enabled', () => {
    const locks = locksOf(streamFields, streamConfig({ denyPurge: true, allowMsgTtl: true }), newest);
    expect(locks.get('denyPurge')).toBe('onlyOn');
    expect(locks.get('allowMsgTtl')).toBe('onlyOn');
    expect(locks.has('denyDelete')).toBe(false);
  });

  it('allow removing a mirror from 2.12 on, and depend on the release for retention and max consumers too', () => {
    const mirror = streamTemplates.mirror.make({ name: 'M', replicas: 1, origins: ['O'] });
    expect(locksOf(streamFields, mirror, newest).has('mirror')).toBe(false);
    const old = locksOf(streamFields, mirror, parseVersion('2.9.10'));
    expect(old.get('mirror')).toBe('onlyRemoved');
    expect(old.get('retention')).toBe('notWorkQueue');
    expect(old.get('maxConsumers')).toBe('sinceRelease');
    expect(locksOf(streamFields, streamConfig({ retention: 'workqueue' }), newest).get('retention')).toBe(
      'notWorkQueue',
    );
  });

  it('include the delivery subject for a pull consumer but not for a push consumer', () => {
    expect(locksOf(consumerFields, consumerConfig({}), newest).get('deliverSubject')).toBe('whileUnbound');
    expect(locksOf(consumerFields, consumerConfig({ deliverSubject: 'to' }), newest).has('deliverSubject')).toBe(false);
    expect(locksOf(consumerFields, consumerConfig({}), newest).get('deliverPolicy')).toBe('started');
  });
});
