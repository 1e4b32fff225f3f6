import { describe, expect, it } from 'vitest';
import { Random } from '#testing/asset-config/random.ts';
import { anyStream } from '#testing/asset-config/random-stream.ts';
import { consumerConfig, consumerFields } from '#domain/config/consumer/fields.ts';
import { consumerTemplates } from '#domain/config/consumer/templates.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { streamTemplates } from '#domain/config/stream/templates.ts';
import { blankDrafts, draftsOf, readDrafts, restoreDrafts } from './draft.ts';

const origin = { name: 'A', replicas: 3, origins: ['B'] };

describe('a configuration draft', () => {
  it.each(Object.entries(streamTemplates))('round-trips the unedited stream template %s', (_, template) => {
    const config = template.make(origin);
    expect(readDrafts(streamFields, draftsOf(streamFields, config))).toEqual({ config, faults: [] });
  });

  it.each(Object.entries(consumerTemplates))('round-trips the unedited consumer template %s', (_, template) => {
    const config = template.make('C');
    expect(readDrafts(consumerFields, draftsOf(consumerFields, config))).toEqual({ config, faults: [] });
  });

  it('preserves values above 2^53, non-default unlimited values and nested objects', () => {
    const config = streamConfig({
      name: 'S',
      maxAge: 31_536_000_000_000_000n,
      maxBytes: 9_223_372_036_854_775_807n,
      firstSeq: 18_446_744_073_709_551_615n,
      metadata: { a: '1', 'b c': '' },
      sources: [
        {
          name: 'O',
          optStartSeq: 7,
          optStartTime: '2026-01-02T03:04:05.123456789Z',
          filterSubject: '',
          subjectTransforms: [{ source: 'a.*', destination: 'b.{{wildcard(1)}}' }],
          external: { api: 'hub.api', deliver: '' },
          consumer: null,
        },
      ],
    });
    expect(readDrafts(streamFields, draftsOf(streamFields, config))).toEqual({ config, faults: [] });
    const consumer = consumerConfig({
      maxAckPending: 'unlimited',
      maxDeliver: 5,
      backoff: [1_000_000_000, 60_000_000_000],
    });
    expect(readDrafts(consumerFields, draftsOf(consumerFields, consumer)).config).toEqual(consumer);
  });

  it('round-trips a hundred random configurations', () => {
    for (let seed = 0; seed < 100; seed += 1) {
      const { config } = anyStream(new Random(seed));
      expect(readDrafts(streamFields, draftsOf(streamFields, config))).toEqual({ config, faults: [] });
    }
  });

  it('survives being stored as text', () => {
    const drafts = draftsOf(streamFields, streamTemplates.aggregate.make(origin));
    expect(restoreDrafts(streamFields, JSON.parse(JSON.stringify(drafts)), blankDrafts(streamFields))).toEqual(drafts);
  });
});

describe('invalid input', () => {
  const drafts = blankDrafts(streamFields);

  it('is reported with its path while the field keeps its default', () => {
    const { config, faults } = readDrafts(streamFields, {
      ...drafts,
      maxAge: '30',
      maxBytes: 'lots',
      replicas: '1.5',
      mirror: { ...blankDrafts(streamFields.mirror.fields), optStartTime: 'then' },
    });
    expect(faults).toEqual([
      { path: 'replicas', fault: 'notWhole' },
      { path: 'maxAge', fault: 'unitMissing' },
      { path: 'maxBytes', fault: 'notNumber' },
      { path: 'mirror.optStartTime', fault: 'notTime' },
    ]);
    expect(config).toMatchObject({ replicas: 1, maxAge: 0, maxBytes: 'unlimited', mirror: { optStartTime: null } });
  });

  it('includes duplicate and missing metadata keys', () => {
    const metadata = [
      { key: 'a', value: '1' },
      { key: 'a', value: '2' },
      { key: '', value: 'x' },
      { key: '', value: '' },
    ];
    const { config, faults } = readDrafts(streamFields, { ...drafts, metadata });
    expect(config.metadata).toEqual({ a: '1' });
    expect(faults).toEqual([
      { path: 'metadata.1', fault: 'keyTwice' },
      { path: 'metadata.2', fault: 'keyMissing' },
    ]);
  });

  it('is cleaned up by trimming lines and dropping empty ones', () => {
    expect(readDrafts(streamFields, { ...drafts, subjects: ' a.b \r\n\n\tc.>\n' }).config.subjects).toEqual([
      'a.b',
      'c.>',
    ]);
  });

  it('falls back to the default for an unknown enum value, and accepts several spellings of "unlimited"', () => {
    const { config } = readDrafts(consumerFields, { maxAckPending: '-1', ackPolicy: 'often' });
    expect(config).toMatchObject({ maxAckPending: 'unlimited', ackPolicy: 'none' });
    expect(readDrafts(consumerFields, { maxAckPending: ' Unlimited' }).config.maxAckPending).toBe('unlimited');
  });
});

describe('restoring stored drafts', () => {
  it.each([null, 7, 'text', [], { name: 7, sources: 'x', metadata: {}, mirror: 4, denyDelete: 'yes' }])(
    'tolerates %j',
    (stored) => {
      expect(restoreDrafts(streamFields, stored, blankDrafts(streamFields))).toEqual(blankDrafts(streamFields));
    },
  );

  it('keeps the known fields of an object from another release', () => {
    const adopted = restoreDrafts(streamFields, { mirror: { name: 'A', later: 1 } }, blankDrafts(streamFields));
    expect(adopted['mirror']).toEqual({ ...blankDrafts(streamFields.mirror.fields), name: 'A' });
  });
});
