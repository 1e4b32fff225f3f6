import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { isLiteral, isSubject } from '#domain/base/subjects.ts';
import { bucketOf, bucketStream } from '#domain/base/bucket-names.ts';
import { isKey, isKeyFilter, isPortableKey } from './buckets.ts';

describe('a bucket', () => {
  it('is recognized by its stream name', () => {
    expect(bucketOf('KV_settings')).toEqual({ kind: 'keyValue', name: 'settings' });
    expect(bucketOf('OBJ_my-files')).toEqual({ kind: 'objects', name: 'my-files' });
    for (const name of ['ORDERS', 'KV_', 'OBJ_', 'kv_a', 'KV_ü', 'XKV_a', 'KV']) expect(bucketOf(name)).toBeNull();
  });

  it('has a stream named after it', () => {
    expect(bucketStream('keyValue', 'a')).toBe('KV_a');
    expect(bucketStream('objects', 'a')).toBe('OBJ_a');
  });
});

describe('a key', () => {
  it('is any subject without wildcards that fits in a request', () => {
    for (const key of ['conf:key', 'ключ.一', 'a*', 'a\u00a0b']) expect(isKey(key)).toBe(true);
    for (const key of ['', 'a..b', 'a b', 'a\r\n', 'a.*', '>', 'ü'.repeat(2000)]) expect(isKey(key)).toBe(false);
  });

  it('is portable if the clients accept it', () => {
    for (const key of ['a', 'a.b', 'A-1/x=_', '0']) expect(isPortableKey(key)).toBe(true);
    for (const key of ['', '.', '.a', 'a.', 'a..b', 'a b', 'a*', '>', 'ü', 'a\n'])
      expect(isPortableKey(key)).toBe(false);
  });

  it('can be watched with a pattern', () => {
    for (const filter of ['>', 'a', '*', 'a.*', 'a.*.c', 'a.>']) expect(isKeyFilter(filter)).toBe(true);
    for (const filter of ['', '.', '>.a', 'a.', 'a..b', 'a b', 'a.>.b']) expect(isKeyFilter(filter)).toBe(false);
  });
});

describe('arbitrary names and keys', () => {
  const chunks = fc.constantFrom('a', 'Z', '0', '-', '_', '/', '=', '.', '*', '>', ' ', 'ü', '\n', '\0', '漢', '$');
  const text = fc.array(chunks, { maxLength: 6 }).map((all) => all.join(''));
  /** As defined in `nats.go`. */
  const validKey = /^[-/_=.a-zA-Z0-9]+$/;

  test.prop([text])('a portable key uses the characters that clients allow and has no empty token', (key) => {
    expect(isPortableKey(key)).toBe(validKey.test(key) && key.split('.').every((part) => part !== ''));
  });

  test.prop([text])('a key is also a valid filter, and still a valid subject with wildcards', (key) => {
    if (isKey(key)) {
      expect(isKeyFilter(key)).toBe(true);
      expect(isKeyFilter(`${key}.>`)).toBe(true);
      expect(isKeyFilter(`*.${key}.*`)).toBe(true);
      expect(isKeyFilter(`>.${key}`)).toBe(false);
    }
    if (isKeyFilter(key)) {
      expect(isSubject(`$KV.b.${key}`)).toBe(true);
      expect(isKey(key)).toBe(isLiteral(key));
    }
  });

  test.prop([fc.constantFrom('keyValue' as const, 'objects' as const), fc.stringMatching(/^[-\w]{1,9}$/)])(
    'a bucket is found only by its exact stream name',
    (kind, name) => {
      expect(bucketOf(bucketStream(kind, name))).toEqual({ kind, name });
      expect(bucketOf(` ${bucketStream(kind, name)}`)).toBeNull();
      expect(bucketOf(`${bucketStream(kind, name)}\n`)).toBeNull();
      expect(bucketOf(`${bucketStream(kind, name)}.x`)).toBeNull();
    },
  );

  it('a bucket name may start with another bucket prefix', () => {
    expect(bucketOf('KV_OBJ_a')).toEqual({ kind: 'keyValue', name: 'OBJ_a' });
    expect(bucketOf('OBJ_KV_a')).toEqual({ kind: 'objects', name: 'KV_a' });
    expect(bucketOf('KV__')).toEqual({ kind: 'keyValue', name: '_' });
  });
});
