import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { readStreamConfig, streamRequest } from '#domain/config/stream/wire.ts';
import { defaults, isConfig } from './config.ts';
import { parseJsonText } from './json-text.ts';
import { readConfig } from './read.ts';

test.prop([fc.string()])('parses or rejects any text without throwing', (text) => {
  expect(typeof parseJsonText(text).ok).toBe('boolean');
});

describe('reading a configuration', () => {
  it('fills an empty object with defaults, and writes back only the fields that are always sent', () => {
    const { config, unknown, misread } = readStreamConfig({});
    expect(config).toEqual(defaults(streamFields));
    expect({ unknown, misread }).toEqual({ unknown: [], misread: [] });
    expect(streamRequest(streamConfig({ name: 'S' }))).toEqual({
      name: 'S',
      retention: 'limits',
      storage: 'file',
      num_replicas: 1,
      discard: 'old',
    });
  });

  it('treats 0 and -1 as unlimited, and keeps lower values so they can be reported', () => {
    const { config } = readStreamConfig({ max_msgs: 0, max_bytes: -1, max_msg_size: -7 });
    expect(config).toMatchObject({ maxMsgs: 'unlimited', maxBytes: 'unlimited', maxMsgSize: -7 });
  });

  it('extracts the configuration from `nats stream info --json` output', () => {
    const { config } = readStreamConfig({ config: { name: 'S', subjects: ['a'] }, state: {}, created: 'x' });
    expect(config).toMatchObject({ name: 'S', subjects: ['a'] });
  });

  it('keeps unknown fields and writes them back in place', () => {
    const sent = {
      name: 'S',
      later: { deep: [1] },
      mirror: { name: 'M', newer: true },
      sources: [{ name: 'A' }, { name: 'B', x: 1 }],
    };
    const { config, unknown } = readStreamConfig(sent);
    expect(unknown.map(({ path }) => path.join('.'))).toEqual(['later', 'mirror.newer', 'sources.1.x']);
    expect(streamRequest(config, unknown)).toMatchObject(sent);
    expect(streamRequest({ ...config, mirror: null, sources: [] }, unknown)).toEqual({
      name: 'S',
      later: { deep: [1] },
      retention: 'limits',
      storage: 'file',
      num_replicas: 1,
      discard: 'old',
    });
  });

  it('drops server-generated metadata when reading and writing', () => {
    const { config } = readStreamConfig({ metadata: { '_nats.level': '3', team: 'a' } });
    expect(config.metadata).toEqual({ team: 'a' });
    expect(streamRequest(streamConfig({ metadata: { '_nats.level': '3', team: 'a' } }))).toMatchObject({
      metadata: { team: 'a' },
    });
  });

  it('reports fields with invalid values and falls back to the default', () => {
    const bad = {
      name: 5,
      max_age: 'long',
      sealed: 'yes',
      subjects: 'a',
      placement: [],
      retention: 'some',
      sources: [3],
      metadata: { a: 1 },
    };
    const { config, misread } = readStreamConfig(bad);
    expect(misread.map(({ path, why }) => `${path.join('.')} ${why}`).sort()).toEqual([
      'max_age notInteger',
      'metadata.a notText',
      'name notText',
      'placement notObject',
      'retention unknownWord',
      'sealed notFlag',
      'sources.0 notObject',
      'subjects notList',
    ]);
    expect({ ...config, sources: [] }).toEqual(defaults(streamFields));
  });

  it('treats a nonexistent date as unset', () => {
    const read = (time: string) => readStreamConfig({ mirror: { name: 'M', opt_start_time: time } });
    expect(read('2026-13-40T00:00:00Z').misread).toMatchObject([{ why: 'notTime' }]);
    expect(read('0001-01-01T00:00:00Z').config.mirror?.optStartTime).toBeNull();
    expect(read('2026-01-02T03:04:05.123456789Z').config.mirror?.optStartTime).toBe('2026-01-02T03:04:05.123456789Z');
  });
});

test.prop([fc.anything()])('produces a complete configuration from any input', (value) => {
  expect(isConfig(streamFields, readConfig(streamFields, value).config)).toBe(true);
});

test.prop([fc.dictionary(fc.constantFrom(...Object.values(streamFields).map(({ wire }) => wire)), fc.anything())])(
  'round-trips a configuration once it has been read',
  (value) => {
    const { config } = readConfig(streamFields, value);
    expect(readStreamConfig(streamRequest(config)).config).toEqual(config);
  },
);
