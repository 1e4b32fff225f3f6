import { encode as encodePack } from '@msgpack/msgpack';
import { encode as encodeCbor } from 'cborg';
import { describe, expect, it } from 'vitest';
import type { BodyLine } from '#domain/messages/bodies/lines.ts';
import { isCompleteMessagePack } from '#domain/messages/bodies/message-pack.ts';
import { fc, test } from '#testing/property.ts';
import { decodeBodyLines } from './decode-body.ts';

const values = (lines: readonly BodyLine[] | null) =>
  lines?.flatMap(({ name, content }) => (content.kind === 'value' ? [`${name ?? ''}=${content.text}`] : [])).sort() ??
  null;

describe('a structured payload', () => {
  it('is decoded from MessagePack and CBOR without losing digits', async () => {
    const value = { name: 'Ada', id: 9007199254740993n, list: [1, true, null] };
    const expected = ['=1', '=null', '=true', 'id=9007199254740993', 'name=Ada'];
    expect(values(await decodeBodyLines('msgpack', encodePack(value, { useBigInt64: true })))).toEqual(expected);
    expect(values(await decodeBodyLines('cbor', encodeCbor(value)))).toEqual(expected);
  });

  it.each(['__proto__', 'constructor', 'prototype', '.hidden'])('is decoded with the key %s', async (key) => {
    const value = { inner: Object.fromEntries([[key, 1]]) };
    expect(values(await decodeBodyLines('msgpack', encodePack(value)))).toEqual([`${key}=1`]);
    expect(values(await decodeBodyLines('cbor', encodeCbor(new Map([[key, 1]]))))).toEqual([`${key}=1`]);
  });

  it('in CBOR is shown with any tag', async () => {
    // Tag 1 is a timestamp; tag 55799 is the self-described CBOR marker.
    expect(values(await decodeBodyLines('cbor', new Uint8Array([0xc1, 0x1a, 0, 0, 0, 7])))).toEqual(['=7']);
    expect(values(await decodeBodyLines('cbor', new Uint8Array([0xd9, 0xd9, 0xf7, 0x81, 0x01])))).toEqual(['=1']);
  });

  it('is rejected if it overstates its length or nests too deeply', async () => {
    for (const form of ['msgpack', 'cbor'] as const) {
      // An array of 2^32 - 1 items, then deeply nested arrays.
      expect(
        await decodeBodyLines(form, new Uint8Array([form === 'cbor' ? 0x9a : 0xdd, 0xff, 0xff, 0xff, 0xff])),
      ).toBeNull();
      const deep = new Uint8Array(100_001).fill(form === 'cbor' ? 0x81 : 0x91);
      deep[100_000] = 0x01;
      expect(await decodeBodyLines(form, deep)).toBeNull();
    }
  });

  it('of nested arrays that each declare a huge length is rejected before memory is allocated', async () => {
    const head = [0xdd, 0x00, 0x0f, 0xff, 0xff];
    const body = Uint8Array.from({ length: 200 }, (_, index) => head[index % head.length] ?? 0);
    const before = process.memoryUsage().heapUsed;
    expect(await decodeBodyLines('msgpack', body)).toBeNull();
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(100_000_000);
  });

  const anything = fc.anything({ withDate: true, withTypedArray: false, withNullPrototype: false });
  test.prop([anything])('in MessagePack is recognised whatever it contains', async (value) => {
    let body: Uint8Array;
    try {
      body = encodePack(value);
    } catch {
      return;
    }
    expect(isCompleteMessagePack(body)).toBe(true);
    await decodeBodyLines('msgpack', body);
  });

  test.prop([fc.uint8Array({ maxLength: 200 })])('of arbitrary bytes never throws', async (body) => {
    for (const form of ['json', 'msgpack', 'cbor'] as const) await decodeBodyLines(form, body);
  });
});
