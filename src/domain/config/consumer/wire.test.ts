import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { test } from '#testing/property.ts';
import { isConfig } from '#domain/config/schema/config.ts';
import { jsonText, parseJsonText } from '#domain/config/schema/json-text.ts';
import { isServerMetadata } from '#domain/config/schema/server-metadata.ts';
import { consumerConfig, consumerFields } from './fields.ts';
import { consumerRequest, consumerSettings, readConsumerConfig } from './wire.ts';

const read = (text: string) => {
  const parsed = parseJsonText(text);
  return readConsumerConfig(parsed.ok ? parsed.value : null);
};

test.prop([anyConfig(consumerFields)])('a configuration round-trips with every digit and character', (config) => {
  // Server-generated metadata is never sent.
  const metadata = Object.fromEntries(Object.entries(config.metadata).filter(([key]) => !isServerMetadata(key)));
  expect(read(jsonText(consumerSettings(config)))).toEqual({
    config: { ...config, metadata },
    unknown: [],
    misread: [],
  });
});

describe('a configuration from a server', () => {
  it('is read the same from the full response as from its config part', () => {
    const config = { durable_name: 'C', ack_policy: 'all' };
    const part = readConsumerConfig(config);
    expect(readConsumerConfig({ stream_name: 'S', name: 'C', config, num_pending: 7 })).toEqual(part);
    expect(part.config).toEqual(consumerConfig({ durableName: 'C', ackPolicy: 'all' }));
  });

  it('keeps unknown fields with all their digits and writes them back', () => {
    const { config, unknown, misread } = read(
      '{"durable_name":"C","__proto__":{"a":1},"of_tomorrow":{"deep":[12345678901234567890,null]},"constructor":"x"}',
    );
    expect(misread).toEqual([]);
    expect(unknown.map(({ path }) => path)).toEqual([['__proto__'], ['of_tomorrow'], ['constructor']]);
    const again = read(jsonText(consumerSettings(config, unknown)));
    expect(again.unknown).toEqual(unknown);
  });

  it.each([
    ['ack_policy', '"some"', 'unknownWord'],
    ['ack_policy', '"constructor"', 'unknownWord'],
    ['ack_policy', '1', 'unknownWord'],
    ['deliver_policy', '"All"', 'unknownWord'],
    ['ack_wait', '"30s"', 'notInteger'],
    ['ack_wait', '1.5', 'notInteger'],
    ['ack_wait', '1e400', 'notInteger'],
    ['max_deliver', 'true', 'notInteger'],
    ['headers_only', '"true"', 'notFlag'],
    ['headers_only', '0', 'notFlag'],
    ['description', '5', 'notText'],
    ['filter_subjects', '"a"', 'notList'],
    ['backoff', '{"0":1}', 'notList'],
    ['metadata', '[]', 'notObject'],
    ['metadata', '"a=b"', 'notObject'],
    ['opt_start_time', '1', 'notTime'],
    ['opt_start_time', '"tomorrow"', 'notTime'],
    ['opt_start_time', '"2026-01-02"', 'notTime'],
    ['opt_start_time', '"2026-01-02T03:04:05"', 'notTime'],
    ['opt_start_time', '"2026-01-02T03:04:05.1234567890Z"', 'notTime'],
    ['opt_start_time', '"2026-02-29T00:00:00Z"', 'notTime'],
    ['opt_start_time', '"2026-04-31T00:00:00+02:00"', 'notTime'],
    ['opt_start_time', '"2026-01-02T24:00:00Z"', 'notTime'],
    ['opt_start_time', '"2026-01-02T03:04:05+24:00"', 'notTime'],
  ])('with "%s": %s is reported as %s and read as if omitted', (wire, value, why) => {
    const { config, misread } = read(`{"durable_name":"C","${wire}":${value}}`);
    expect(misread).toEqual([{ path: [wire], why }]);
    expect(config).toEqual(consumerConfig({ durableName: 'C' }));
  });

  it('reports an invalid list item and keeps the others', () => {
    const { config, misread } = read('{"backoff":[1,"2",9223372036854775807],"filter_subjects":["a",null,"漢.>"]}');
    expect(config).toMatchObject({ backoff: [1, 9223372036854775807n], filterSubjects: ['a', '漢.>'] });
    expect(misread).toEqual([
      { path: ['filter_subjects', 1], why: 'notText' },
      { path: ['backoff', 1], why: 'notInteger' },
    ]);
  });

  it.each(['null', '[]', '"text"', '7', '{"config":[]}'])('has a valid shape, whatever the input: %s', (text) => {
    const { config } = read(text);
    expect(isConfig(consumerFields, config)).toBe(true);
    expect(config).toEqual(consumerConfig({}));
  });

  it("may contain a leap day or Go's zero time", () => {
    expect(read('{"opt_start_time":"2024-02-29T00:00:00Z"}').config.optStartTime).toBe('2024-02-29T00:00:00Z');
    expect(read('{"opt_start_time":"0001-01-01T00:00:00Z"}')).toMatchObject({
      config: { optStartTime: null },
      misread: [],
    });
  });
});

it('a request contains the stream, the action and the full configuration', () => {
  const config = consumerConfig({ durableName: 'C', maxAckPending: 2n ** 63n - 1n });
  expect(consumerRequest('S', config, 'update', [{ path: ['of_tomorrow'], value: 1 }])).toEqual({
    stream_name: 'S',
    action: 'update',
    config: {
      durable_name: 'C',
      deliver_policy: 'all',
      replay_policy: 'instant',
      ack_policy: 'none',
      max_ack_pending: 2n ** 63n - 1n,
      of_tomorrow: 1,
    },
  });
});
