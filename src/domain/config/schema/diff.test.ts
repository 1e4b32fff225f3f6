import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { test } from '#testing/property.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { streamConfig, streamFields, type StreamConfig, type StreamField } from '#domain/config/stream/fields.ts';
import { changesBetween, type ChangeMark } from './diff.ts';

describe('diffing two configurations', () => {
  const free: ChangeMark = { kind: 'free' };
  const changed = (before: StreamConfig, after: StreamConfig) =>
    changesBetween(streamFields, before, after, () => free);

  test.prop([anyConfig(streamFields)])('finds no changes when they are equal', (config) => {
    expect(changed(config, structuredClone(config))).toEqual([]);
  });

  test.prop([anyConfig(streamFields), anyConfig(streamFields)])(
    'lists the changes from one to the other, symmetrically and in catalogue order',
    (before, after) => {
      const there = changed(before, after);
      const back = changed(after, before);
      expect(there.reduce<StreamConfig>((config, one) => ({ ...config, [one.field]: one.after }), before)).toEqual(
        after,
      );
      expect(back.map(({ field, before: old, after: now }) => [field, now, old])).toEqual(
        there.map(({ field, before: old, after: now }) => [field, old, now]),
      );
      const order: readonly string[] = Object.keys(streamFields);
      expect(there.map(({ field }) => field)).toEqual(order.filter((key) => there.some(({ field }) => field === key)));
      for (const one of there) expect(deepEqual(one.before, one.after)).toBe(false);
    },
  );

  it('marks each change using the supplied callback', () => {
    const mark = (field: StreamField): ChangeMark =>
      field === 'name' ? { kind: 'cannotChange', why: 'identity' } : free;
    const found = changesBetween(streamFields, streamConfig({}), streamConfig({ name: 'S', replicas: 3 }), mark);
    expect(found.map((one) => [one.field, one.mark.kind])).toEqual([
      ['name', 'cannotChange'],
      ['replicas', 'free'],
    ]);
  });
});
