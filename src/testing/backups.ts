import crc32c from 'crc-32/crc32c.js';
import { tarHeader, tarPadding } from '#domain/backups/tar.ts';
import recorded from './recorded-backups.json' with { type: 'json' };

/** A backup made by a real server: ten of twelve messages, and one consumer. */
export function recordedBackup(version: keyof typeof recorded): {
  readonly reply: unknown;
  readonly data: Uint8Array<ArrayBuffer>;
} {
  const { reply, data } = recorded[version];
  return { reply, data: new Uint8Array(Buffer.from(data, 'base64')) };
}

export const recordedVersions = ['2.15.1', '2.10.27', '2.9.10'] as const;

/** An S2 stream of uncompressed chunks. */
export function s2Of(...blocks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  return joined(
    new TextEncoder().encode('\u0000\u0006\u0000\u0000S2sTwO').with(0, 0xff),
    ...blocks.map((block) => s2Chunk(1, checksum(block), block)),
  );
}

/** A chunk with its type and length. */
export function s2Chunk(type: number, ...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const contents = joined(...parts);
  const { length } = contents;
  return joined(new Uint8Array([type, length & 255, (length >> 8) & 255, length >> 16]), contents);
}

/** A block's checksum as S2 encodes it. */
export function checksum(block: Uint8Array): Uint8Array<ArrayBuffer> {
  const crc = crc32c.buf(block);
  const masked = (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
  return new Uint8Array([masked & 255, (masked >>> 8) & 255, (masked >>> 16) & 255, masked >>> 24]);
}

/** An entry in the archive format that servers write since 2.15. */
export function archiveEntry(name: string, sequence: bigint, payload: string, time = 1_700_000_000_000_000_000n) {
  const body = new TextEncoder().encode(payload);
  const text = new TextEncoder().encode(name);
  return joined(
    varint(BigInt(text.length)),
    // Zigzag-encoded: this is the only signed field.
    varint(time * 2n),
    varint(sequence),
    varint(0n),
    varint(BigInt(body.length)),
    text,
    body,
  );
}

/** A complete archive of the entries, including the terminator. */
export function archiveOf(...entries: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  return joined(new TextEncoder().encode('NATSARC1'), ...entries, archiveEntry('', 0n, '', 0n));
}

/** A tar of the files, including the terminator. */
export function tarOf(files: Readonly<Record<string, Uint8Array>>): Uint8Array<ArrayBuffer> {
  const entries = Object.entries(files).flatMap(([name, body]) => [
    tarHeader(name, body.length, 0),
    body,
    new Uint8Array(tarPadding(body.length)),
  ]);
  return joined(...entries, new Uint8Array(1024));
}

export function joined(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  parts.reduce((at, part) => {
    all.set(part, at);
    return at + part.length;
  }, 0);
  return all;
}

function varint(value: bigint): Uint8Array {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 128n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return new Uint8Array([...bytes, Number(rest)]);
}
