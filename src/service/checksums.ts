import { createHash } from 'node:crypto';
import { createCRC32 } from 'hash-wasm';
import type { Checksums } from '#domain/base/files.ts';

const castagnoli = 0x82f63b78;

/** A page has neither: its own hashes take no file in parts, and its Content Security Policy forbids WebAssembly. */
export async function serviceChecksums(): Promise<Checksums> {
  const crc = await createCRC32(castagnoli);
  return {
    sha256: () => createHash('sha256'),
    crc32c: (bytes) => Number.parseInt(crc.init().update(bytes).digest(), 16),
  };
}
