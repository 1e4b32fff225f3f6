import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import {
  archiveEntry,
  archiveOf,
  joined,
  recordedBackup,
  recordedVersions,
  s2Chunk,
  s2Of,
  tarOf,
} from '#testing/backups.ts';
import { fc, test } from '#testing/property.ts';
import { ArchiveCheck } from './archive-check.ts';
import { initialArchiveProgress, readArchive } from './archive-reader.ts';
import { ByteFeeder } from './byte-feeder.ts';
import { S2Reader } from './s2-reader.ts';
import { readTarHeader, tarBlock, tarHeader } from './tar.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const message = (sequence: bigint, payload = 'body') => archiveEntry('a.b', sequence, payload);
const state = archiveEntry('state.json', 0n, '{"messages":3}');
/** Valid payload content that looks like the end of an archive. */
const zeros = '\0'.repeat(40);
const tar = tarOf({ 'meta.inf': bytes('{}'), 'obs/a/meta.inf': bytes('{}'), '1.blk': bytes(zeros) });

/** One sample per format, with one entry or block per chunk, so a skipped chunk leaves no gap. */
const samples = {
  messages: s2Of(
    joined(bytes('NATSARC1'), state),
    archiveEntry('consumers/a', 0n, '{}'),
    ...[2n, 5n, 9n].map((sequence) => message(sequence, zeros)),
    archiveEntry('', 0n, '', 0n),
  ),
  files: s2Of(
    ...Array.from({ length: tar.length / tarBlock - 2 }, (_, at) => tar.subarray(at * tarBlock, (at + 1) * tarBlock)),
    tar.subarray(-2 * tarBlock),
  ),
};

/** The result of checking bytes pushed in chunks of the given sizes, repeated cyclically. */
function end(packed: Uint8Array, sizes: readonly number[] = [packed.length || 1]) {
  const check = new ArchiveCheck();
  for (let at = 0, turn = 0; at < packed.length; turn += 1) {
    const size = sizes[turn % sizes.length] ?? 1;
    check.push(packed.subarray(at, at + size));
    at += size;
  }
  return check.end();
}

function unpacked(packed: Uint8Array): readonly Uint8Array[] {
  const blocks: Uint8Array[] = [];
  new S2Reader((block) => blocks.push(block.slice())).push(packed);
  return blocks;
}

const flipped = (whole: Uint8Array, at: number, bit: number) => whole.with(at, (whole[at] ?? 0) ^ (1 << bit));
const bits = [0, 1, 2, 3, 4, 5, 6, 7];
const cuts = fc.array(fc.integer({ min: 1, max: 3000 }), { minLength: 1, maxLength: 8 });

describe.each(Object.entries(samples))('a backup in the %s format', (_, whole) => {
  it('is valid when unmodified', () => {
    expect(end(whole)).toMatchObject({ ok: true, value: { consumers: 1 } });
  });

  it('is rejected when any bit is flipped', () => {
    const unnoticed: string[] = [];
    for (let at = 0; at < whole.length; at += 1)
      // There are many zero bytes, so flip only one bit of each.
      for (const bit of whole[at] === 0 ? [at % 8] : bits)
        if (end(flipped(whole, at, bit)).ok) unnoticed.push(`bit ${String(bit)} of byte ${String(at)}`);
    expect(unnoticed).toEqual([]);
  });

  it('is rejected wherever it is truncated', () => {
    // A step of seven cycles through every position in a chunk.
    const lengths = Array.from({ length: Math.floor(whole.length / 7) }, (_, index) => whole.length - 1 - index * 7);
    expect(lengths.filter((length) => end(whole.subarray(0, length)).ok)).toEqual([]);
  });

  test.prop([cuts, fc.option(fc.tuple(fc.nat(whole.length - 1), fc.nat(7)))])(
    'gives the same result however it is chunked, corrupt or not',
    (sizes, damage) => {
      const packed = damage === null ? whole : flipped(whole, ...damage);
      expect(end(packed, sizes)).toEqual(end(packed));
    },
  );
});

describe.each(recordedVersions)('a real backup from %s', (version) => {
  const { data } = recordedBackup(version);

  test.prop([cuts])('is valid however it is chunked', (sizes) => {
    expect(end(data, sizes)).toEqual(end(data));
    expect(end(data, sizes).ok).toBe(true);
  });

  test.prop([fc.nat(data.length - 1), fc.nat(7), cuts])(
    'is rejected when any bit is flipped, unless it decompresses identically',
    (at, bit, sizes) => {
      const damaged = flipped(data, at, bit);
      // A back-reference may point to another place with the same bytes.
      expect(end(damaged, sizes).ok && !isDeepStrictEqual(unpacked(damaged), unpacked(data))).toBe(false);
    },
  );

  test.prop([fc.nat(data.length - 1), fc.uint8Array({ minLength: 1, maxLength: 40 })])(
    'is rejected when bytes are inserted',
    (at, more) => {
      expect(end(joined(data.subarray(0, at), more, data.subarray(at))).ok).toBe(false);
    },
  );
});

describe('compressed data with valid checksums', () => {
  /** Uncompressed, so that the corruption gets past the checksums to the readers. */
  const contents = [archiveOf(state, message(2n), message(5n, zeros)), tar];

  test.prop([fc.constantFrom(...contents), fc.array(fc.tuple(fc.nat(4000), fc.integer({ min: 1, max: 255 })))])(
    'never causes an exception or an impossible count',
    (content, changes) => {
      const changed = content.slice();
      for (const [at, by] of changes) changed[at % changed.length] = (changed[at % changed.length] ?? 0) ^ by;
      const read = end(s2Of(changed));
      if (!read.ok) expect(['notArchive', 'truncated', 'damaged', 'serverFailed']).toContain(read.error);
      else expect(read.value.messages?.count ?? 0).toBeLessThanOrEqual(content.length);
    },
  );

  test.prop([fc.uint8Array({ maxLength: 3000 }), fc.constantFrom('', 'NATSARC1')])(
    'always either finishes parsing or waits for more input',
    (noise, begin) => {
      const feed = new ByteFeeder(readArchive({ ...initialArchiveProgress }, () => undefined));
      feed.push(joined(bytes(begin), noise));
      expect([null, 'notArchive', 'damaged', 'serverFailed']).toContain(feed.result);
    },
  );

  it('is corrupt if data follows the end marker, which zeros in a message can mimic', () => {
    expect(end(s2Of(archiveOf(state, message(2n)), message(3n)))).toEqual({ ok: false, error: 'damaged' });
    expect(end(s2Of(archiveOf(state, message(2n), message(3n))))).toMatchObject({ ok: true });
    expect(end(s2Of(tar, tarOf({ 'a.blk': bytes('a') })))).toEqual({ ok: false, error: 'damaged' });
    expect(end(s2Of(tar, new Uint8Array(20 * tarBlock)))).toMatchObject({ ok: true });
  });

  it('may have padding and an index between chunks, but nothing that servers do not write', () => {
    const [begin, rest] = [s2Of(joined(bytes('NATSARC1'), state)), s2Of(archiveEntry('', 0n, '', 0n)).subarray(10)];
    const withChunk = (type: number) => end(joined(begin, s2Chunk(type, new Uint8Array(30)), rest));
    for (const type of [0xfe, 0x99]) expect(withChunk(type).ok).toBe(true);
    for (const type of [0x02, 0x7f, 0x80, 0x81, 0xfd]) expect(withChunk(type)).toEqual({ ok: false, error: 'damaged' });
  });
});

describe('a tar header', () => {
  it('is rejected or reads the same when a bit is flipped', () => {
    const whole = tarHeader('stream.tar.s2', 1234, 1_700_000_000);
    const head = readTarHeader(whole);
    const others: unknown[] = [];
    for (let at = 0; at < tarBlock; at += 1)
      for (let bit = 0; bit < 8; bit += 1) {
        const read = readTarHeader(flipped(whole, at, bit));
        if (read !== null && JSON.stringify(read) !== JSON.stringify(head)) others.push({ at, bit, read });
      }
    expect(others).toEqual([]);
  });

  test.prop([fc.uint8Array({ minLength: tarBlock, maxLength: tarBlock })])(
    'is parsed without throwing, whatever it contains',
    (block) => {
      const head = readTarHeader(block);
      if (head !== null && head.kind !== 'end') expect(Number.isSafeInteger(head.size) && head.size >= 0).toBe(true);
    },
  );

  test.prop([fc.stringMatching(/^[\w.-]{1,99}$/), fc.nat({ max: 8 ** 11 - 1 }), fc.nat({ max: 8 ** 11 - 1 })])(
    'round-trips',
    (name, size, seconds) => {
      expect(readTarHeader(tarHeader(name, size, seconds))).toEqual({ kind: 'file', name, size });
    },
  );
});
