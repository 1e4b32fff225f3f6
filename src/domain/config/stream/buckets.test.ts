import { describe, expect, it } from 'vitest';
import { limitsOf } from '#testing/server-limits.ts';
import { minute, second } from '#domain/config/schema/duration.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { bucketPath, bucketProblems, emptyBuckets, keyValueStream, objectStream } from './buckets.ts';
import { effectiveStream } from './effective.ts';
import { streamConfig } from './fields.ts';

describe('a key-value bucket', () => {
  const plain = { ...emptyBuckets.keyValue, name: 'CONFIG' };

  it('is the same stream that clients create for it', () => {
    const template = streamConfig({
      name: 'KV_CONFIG',
      subjects: ['$KV.CONFIG.>'],
      maxMsgsPerSubject: 1,
      discard: 'new',
      allowRollup: true,
      denyDelete: true,
      allowDirect: true,
    });
    expect(keyValueStream(plain)).toEqual(template);
    expect(bucketOf(keyValueStream(plain).name)).toEqual({ kind: 'keyValue', name: 'CONFIG' });
  });

  it('maps its settings to stream fields', () => {
    const config = { ...plain, history: 5, ttl: 30 * second, maxValueSize: 1024, compression: true, markerTtl: minute };
    expect(keyValueStream(config)).toMatchObject({
      maxMsgsPerSubject: 5,
      maxAge: 30 * second,
      maxMsgSize: 1024,
      compression: 's2',
      allowMsgTtl: true,
      subjectDeleteMarkerTtl: minute,
      denyDelete: true,
      discard: 'new',
    });
  });

  it('has the duplicate window that clients request, capped at the server limit', () => {
    const window = (ttl: number, maximum: number) => {
      const serverLimits = limitsOf({ duplicateWindow: maximum });
      const context = { version: null, find: () => null, serverLimits };
      return effectiveStream(keyValueStream({ ...plain, ttl }), context).duplicateWindow;
    };
    expect([window(0, 0), window(30 * second, 0), window(5 * minute, 0)]).toEqual([
      2 * minute,
      30 * second,
      2 * minute,
    ]);
    expect([window(0, minute), window(30 * second, minute)]).toEqual([minute, 30 * second]);
  });

  it('has a name that clients accept and at most 64 revisions per key', () => {
    expect(bucketProblems(plain)).toEqual([]);
    expect(bucketProblems({ name: 'a b', history: 65 }).map(({ rule }) => rule)).toEqual([
      'bucketName',
      'historyRange',
    ]);
    expect(bucketProblems({ name: '' })).toHaveLength(1);
  });
});

describe('an object store', () => {
  it('has one subject for chunks and one for metadata', () => {
    const stream = objectStream({ ...emptyBuckets.objects, name: 'FILES', maxBytes: 1000 });
    expect(stream).toMatchObject({
      name: 'OBJ_FILES',
      subjects: ['$O.FILES.C.>', '$O.FILES.M.>'],
      maxBytes: 1000,
      discard: 'new',
      allowRollup: true,
      allowDirect: true,
      denyDelete: false,
      duplicateWindow: 0,
    });
    expect(bucketOf(stream.name)).toEqual({ kind: 'objects', name: 'FILES' });
  });
});

it('a stream problem maps back to the bucket field it came from', () => {
  expect(bucketPath('maxAge')).toBe('ttl');
  expect(bucketPath('maxMsgsPerSubject')).toBe('history');
  expect(bucketPath('placement.tags')).toBe('placement.tags');
  expect(bucketPath('subjects.0')).toBe('name');
  expect(bucketPath('replicas')).toBe('replicas');
});
