import { describe, expect, it } from 'vitest';
import { ByteFeeder, type ByteParser } from './byte-feeder.ts';

const bytes = (...values: readonly number[]) => new Uint8Array(values);

function* readAll(got: number[][]): ByteParser<'done'> {
  got.push([...(yield { kind: 'take', bytes: 2 })]);
  yield { kind: 'skip', bytes: 3 };
  got.push([...(yield { kind: 'varints', count: 1 })]);
  got.push([...(yield { kind: 'take', bytes: 0 })]);
  got.push([...(yield { kind: 'take', bytes: 1 })]);
  return 'done';
}

describe('bytes fed to a reader', () => {
  const whole = bytes(1, 2, 0, 0, 0, 0x80, 0x81, 3, 9);
  const wanted = [[1, 2], [0x80, 0x81, 3], [], [9]];

  it('are the same however the blocks are split', () => {
    for (const size of [9, 4, 3, 2, 1]) {
      const got: number[][] = [];
      const feed = new ByteFeeder(readAll(got));
      for (let at = 0; at < whole.length; at += size) {
        expect(feed.result).toBeNull();
        feed.push(whole.subarray(at, at + size));
      }
      expect(got).toEqual(wanted);
      expect(feed.result).toBe('done');
    }
  });

  it('are ignored once the reader is done', () => {
    const got: number[][] = [];
    const feed = new ByteFeeder(readAll(got));
    feed.push(whole);
    feed.push(bytes(7));
    expect(got).toEqual(wanted);
  });

  it('are preserved when the caller reuses its buffer', () => {
    const got: number[][] = [];
    const feed = new ByteFeeder(readAll(got));
    const block = bytes(1);
    feed.push(block);
    block[0] = 77;
    feed.push(whole.subarray(1));
    expect(got).toEqual(wanted);
  });

  it('stop at ten bytes for an unterminated varint', () => {
    const got: number[][] = [];
    const feed = new ByteFeeder(
      (function* (): ByteParser<'done'> {
        got.push([...(yield { kind: 'varints', count: 1 })]);
        return 'done';
      })(),
    );
    feed.push(new Uint8Array(12).fill(0xff));
    expect(got[0]).toHaveLength(10);
  });
});
