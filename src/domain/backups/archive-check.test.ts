import { describe, expect, it } from 'vitest';
import { archiveEntry, archiveOf, joined, recordedBackup, recordedVersions, s2Of, tarOf } from '#testing/backups.ts';
import { ArchiveCheck } from './archive-check.ts';

function check(packed: Uint8Array, size = packed.length) {
  const archive = new ArchiveCheck();
  for (let at = 0; at < packed.length; at += size) archive.push(packed.subarray(at, at + size));
  return archive;
}

const end = (packed: Uint8Array, size?: number) => check(packed, size).end();
const bytes = (text: string) => new TextEncoder().encode(text);
const message = (sequence: bigint) => archiveEntry('a.b', sequence, 'body');
const state = archiveEntry('state.json', 0n, '{"messages":2}');

describe('real backup data', () => {
  it.each(recordedVersions)('from %s is valid however it is chunked', (version) => {
    const { data } = recordedBackup(version);
    const isNew = version === '2.15.1';
    for (const size of [data.length, 1000, 13]) {
      expect(end(data, size)).toEqual({
        ok: true,
        value: {
          format: isNew ? 'messages' : 'files',
          messages: isNew ? { count: 10, firstSeq: 2, lastSeq: 12 } : null,
          consumers: 1,
        },
      });
    }
    expect(check(data).unpacked).toBeGreaterThan(12_000);
  });

  it.each(recordedVersions)('from %s is rejected wherever it is truncated', (version) => {
    const { data } = recordedBackup(version);
    for (let length = 0; length < data.length; length += 97) {
      expect(end(data.subarray(0, length))).toMatchObject({ ok: false });
    }
    expect(end(data.subarray(0, -1))).toEqual({ ok: false, error: 'truncated' });
  });

  it.each(recordedVersions)('from %s is rejected when a bit is flipped', (version) => {
    const { data } = recordedBackup(version);
    for (let at = 14; at < data.length; at += 101) {
      expect(end(data.with(at, (data[at] ?? 0) ^ 4))).toMatchObject({ ok: false });
    }
  });
});

describe('backup data in the messages format', () => {
  it('reports the count and sequences, which may exceed a safe integer', () => {
    const last = 2n ** 63n;
    const packed = s2Of(archiveOf(state, archiveEntry('consumers/a', 0n, '{}'), message(7n), message(last)));
    expect(end(packed)).toEqual({
      ok: true,
      value: { format: 'messages', messages: { count: 2, firstSeq: 7, lastSeq: last }, consumers: 1 },
    });
  });

  it('requires the end marker, but no messages', () => {
    expect(end(s2Of(archiveOf(state)))).toMatchObject({ ok: true, value: { messages: { count: 0 } } });
    expect(end(s2Of(joined(bytes('NATSARC1'), state, message(1n))))).toEqual({ ok: false, error: 'truncated' });
  });

  it('is corrupt if a sequence does not increase or a length is invalid', () => {
    expect(end(s2Of(archiveOf(state, message(5n), message(5n))))).toEqual({ ok: false, error: 'damaged' });
    const endless = joined(bytes('NATSARC1'), new Uint8Array([0xff, 0xff, 0xff, 0x7f, 0, 0, 0, 0]));
    expect(end(s2Of(endless))).toEqual({ ok: false, error: 'damaged' });
  });
});

describe('backup data in the files format', () => {
  const files = { 'meta.inf': bytes('{}'), 'meta.sum': bytes('00'), 'msgs/1.blk': new Uint8Array(3000) };

  it('is complete only with the tar trailer, and reports its consumers', () => {
    const all = {
      ...files,
      'obs/one/meta.inf': bytes('{}'),
      'obs/one/o.dat': bytes(''),
      'obs/two/meta.inf': bytes('{}'),
    };
    expect(end(s2Of(tarOf(all)))).toEqual({ ok: true, value: { format: 'files', messages: null, consumers: 2 } });
    expect(end(s2Of(tarOf(files).subarray(0, -1024)))).toEqual({ ok: false, error: 'truncated' });
  });

  it('reveals that the server could not read its stream', () => {
    expect(end(s2Of(tarOf({ ...files, 'errors.txt': bytes('Could not read') })))).toEqual({
      ok: false,
      error: 'serverFailed',
    });
  });

  it('is not recognized in unrelated content', () => {
    expect(end(s2Of(tarOf({ 'a.txt': bytes('a') })))).toEqual({ ok: false, error: 'notArchive' });
    expect(end(s2Of(bytes('x'.repeat(2000))))).toEqual({ ok: false, error: 'notArchive' });
    expect(end(bytes('neither packed nor a backup, and long enough to be read'))).toEqual({
      ok: false,
      error: 'notArchive',
    });
  });
});

it('signals immediately when further input is pointless', () => {
  const archive = new ArchiveCheck();
  expect(archive.push(s2Of(bytes('x'.repeat(2000))))).toBe(false);
  const right = new ArchiveCheck();
  expect(right.push(s2Of(archiveOf(state)))).toBe(true);
});
