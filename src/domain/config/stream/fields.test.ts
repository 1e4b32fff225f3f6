import { describe, expect, expectTypeOf, it } from 'vitest';
import type { Count, Limit } from '#domain/base/count.ts';
import type { DurationNs } from '#domain/base/time.ts';
import { consumerFields, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { isConfig } from '#domain/config/schema/config.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { streamConfig, streamFields, type StreamConfig, type StreamPath } from './fields.ts';
import type { StreamSourceConfig } from './source-fields.ts';

it('the types match the catalogue', () => {
  expectTypeOf<StreamConfig['retention']>().toEqualTypeOf<'limits' | 'interest' | 'workqueue'>();
  expectTypeOf<StreamConfig['maxMsgs']>().toEqualTypeOf<Limit>();
  expectTypeOf<StreamConfig['maxAge']>().toEqualTypeOf<DurationNs>();
  expectTypeOf<StreamConfig['firstSeq']>().toEqualTypeOf<Count>();
  expectTypeOf<StreamConfig['subjects']>().toEqualTypeOf<readonly string[]>();
  expectTypeOf<StreamConfig['metadata']>().toEqualTypeOf<Readonly<Record<string, string>>>();
  expectTypeOf<StreamConfig['sealed']>().toEqualTypeOf<boolean>();
  expectTypeOf<StreamConfig['mirror']>().toEqualTypeOf<StreamSourceConfig | null>();
  expectTypeOf<StreamConfig['sources']>().toEqualTypeOf<readonly StreamSourceConfig[]>();
  expectTypeOf<StreamSourceConfig['optStartTime']>().toEqualTypeOf<string | null>();
  expectTypeOf<StreamSourceConfig['external']>().toEqualTypeOf<{
    readonly api: string;
    readonly deliver: string;
  } | null>();
  expectTypeOf<ConsumerConfig['ackPolicy']>().toEqualTypeOf<'none' | 'all' | 'explicit' | 'flow_control'>();
  expectTypeOf<ConsumerConfig['backoff']>().toEqualTypeOf<readonly DurationNs[]>();
  expectTypeOf<'sources.1.name'>().toExtend<StreamPath>();
  expectTypeOf<'nonsense'>().not.toExtend<StreamPath>();
});

describe.each<[string, ConfigFields]>([
  ['streams', streamFields],
  ['consumers', consumerFields],
])('the catalogue of %s', (_, fields) => {
  const all = Object.values(fields);

  it("has unique wire names in the server's format", () => {
    const wires = all.map(({ wire }) => wire);
    expect(new Set(wires).size).toBe(wires.length);
    expect(wires.filter((wire) => !/^[a-z]+(_[a-z]+)*$/.test(wire))).toEqual([]);
  });

  it("has a default that is one of each enum's values", () => {
    for (const field of all) if (field.kind === 'choice') expect(Object.keys(field.options)).toContain(field.default);
  });

  it('marks only one-way flags as irreversible', () => {
    for (const { irreversible, edit } of all) if (irreversible) expect(edit).toMatchObject({ why: 'onlyOn' });
  });
});

it('has 38 stream fields and 35 consumer fields, like nats-server 2.15', () => {
  expect(Object.keys(streamFields)).toHaveLength(38);
  expect(Object.keys(consumerFields)).toHaveLength(35);
});

it('a value with the wrong shape is not a configuration', () => {
  const good = streamConfig({ name: 'S' });
  expect(isConfig(streamFields, good)).toBe(true);
  for (const bad of [
    { ...good, extra: 1 },
    { ...good, maxAge: 1.5 },
    { ...good, retention: 'some' },
    { ...good, mirror: {} },
    null,
    [],
  ])
    expect(isConfig(streamFields, bad)).toBe(false);
});
