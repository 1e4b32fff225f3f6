import { randomBytes } from 'node:crypto';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import type { FileSource } from '#domain/base/files.ts';
import type { FileMessage } from '#engine/protocol.ts';
import { FakeLinkClock, settle } from '#testing/fakes/fake-link.ts';
import { AwaitedRanges } from './awaited-ranges.ts';
import { PageFiles } from './page-files.ts';

const mebibyte = 1024 * 1024;
const content = randomBytes(24 * mebibyte + 5);
const whole = { file: 3, start: 0, end: content.length };

/** A page that sends what it is asked for, or one that never does. A proxy refuses more than `maxBody` bytes. */
function world(isResponding = true, maxBody = Infinity) {
  const clock = new FakeLinkClock();
  const awaited = new AwaitedRanges(clock);
  const reads: Extract<FileMessage, { type: 'read' }>[] = [];
  const released: number[] = [];
  const files = new PageFiles(awaited, clock, (message) => {
    if (message.type === 'release') return void released.push(message.file);
    reads.push(message);
    const body = new Uint8Array(content.subarray(message.range.start, message.range.end));
    if (isResponding) awaited.at(message.address)?.settle(body.length > maxBody ? null : body);
  });
  const asked = () => reads.reduce((sum, { range }) => sum + range.end - range.start, 0);
  return { clock, awaited, files, reads, released, asked };
}

const bytesOf = async (file: FileSource) => Buffer.from(await file.arrayBuffer());

describe("a page's file", () => {
  it('is read once from start to end, a few MiB ahead at most', async () => {
    const { files, asked } = world();
    const file = files.fileAt(whole);
    const [parts, ahead]: [Buffer[], number[]] = [[], []];
    for (let at = 0; at < file.size; at += 300_000) {
      parts.push(await bytesOf(file.slice(at, at + 300_000)));
      ahead.push(asked() - at - 300_000);
    }
    expect(Buffer.concat(parts).equals(content)).toBe(true);
    expect(asked()).toBe(content.length);
    expect(Math.max(...ahead)).toBeGreaterThanOrEqual(8 * mebibyte);
    expect(Math.max(...ahead)).toBeLessThanOrEqual(12 * mebibyte);
  });

  it('is read through a proxy that takes only 1 MiB at a time', async () => {
    const { files, reads } = world(true, mebibyte);
    const file = files.fileAt(whole);
    const parts: Buffer[] = [];
    for (let at = 0; at < file.size; at += 300_000) parts.push(await bytesOf(file.slice(at, at + 300_000)));
    expect(Buffer.concat(parts).equals(content)).toBe(true);
    const refused = reads.filter(({ range }) => range.end - range.start > mebibyte);
    expect(refused.at(-1)!.range.end).toBeLessThan(content.length / 2);
  });

  it('gives each of several reads at a time its bytes', async () => {
    const file = world().files.fileAt(whole);
    const starts = Array.from({ length: 20 }, (_, index) => index * 100_000);
    const parts = await Promise.all(starts.map((at) => bytesOf(file.slice(at, at + 100_000))));
    expect(Buffer.concat(parts).equals(content.subarray(0, 2_000_000))).toBe(true);
  });

  it('is not read ahead when the reads jump', async () => {
    const { files, asked } = world();
    const file = files.fileAt(whole);
    for (const at of [0, 9000, 1024]) {
      expect(await bytesOf(file.slice(at, at + 512))).toEqual(content.subarray(at, at + 512));
    }
    expect(asked()).toBe(3 * 512);
  });

  it('has parts that refer to the same file, and end where it ends', async () => {
    const { files } = world();
    const part = files.fileAt(whole).slice(100, 200).slice(50, 500);
    expect(files.rangeOf(part)).toEqual({ file: 3, start: 150, end: 200 });
    expect(await bytesOf(part)).toEqual(content.subarray(150, 200));
    expect(await bytesOf(part.slice(70, 80))).toHaveLength(0);
  });

  it.each<[string, (at: ReturnType<typeof world>) => unknown]>([
    ['cannot read it', ({ files, reads }) => files.fail(reads[0]!.address)],
    ['is closed', ({ files }) => files.close()],
    ['is frozen', ({ clock }) => clock.pass(60_000)],
  ])('fails to be read if the page %s', async (_what, happen) => {
    const at = world(false);
    const reading = at.files.fileAt(whole).slice(0, 10).arrayBuffer();
    await Promise.all([expect(reading).rejects.toThrow('can no longer be read'), happen(at)]);
    expect([at.awaited.at(at.reads[0]!.address), at.clock.timers]).toEqual([undefined, 0]);
  });

  it('is released once no part of it is in use', async () => {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc') as () => void;
    const { files, released } = world();
    const part = files.fileAt(whole).slice(0, 1);
    files.fileAt({ ...whole, file: 4 });
    while (released.length === 0) {
      collectGarbage();
      await settle();
    }
    expect(released).toEqual([4]);
    expect(await bytesOf(part)).toHaveLength(1);
  });
});
