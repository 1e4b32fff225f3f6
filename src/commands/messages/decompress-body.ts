import { detectCompression, type BodyCompression } from '#domain/messages/bodies/compression.ts';
import { zstdFrame, zstdParts } from '#domain/messages/bodies/zstd.ts';
import type { DecompressedBody } from '#domain/messages/reading/messages.ts';

/** Maximum decompressed bytes per body. A small body can expand to any size. */
const maxDecompressedBytes = 8 * 1024 * 1024;
/** Maximum bytes of a compressed body to read. */
const maxCompressedBytes = 16 * 1024 * 1024;

/** Decompresses a body. `null`: it does not look compressed. */
export async function decompressBody(body: Uint8Array, encoding: string): Promise<DecompressedBody | null> {
  const packing = detectCompression(body, encoding);
  if (packing === null) return null;
  const chunks = chunksOf(packing, body.subarray(0, maxCompressedBytes));
  if (chunks === null) return { kind: 'notOpened', packing };
  const read = await collect(chunks, maxDecompressedBytes);
  if (read === null) {
    // Bytes that only look like a zlib header by chance are not reported as damaged.
    return packing === 'zlib' && encoding === '' ? null : { kind: 'damaged', packing };
  }
  return { kind: 'opened', packing, bytes: read.bytes, whole: read.whole && body.length <= maxCompressedBytes };
}

function chunksOf(packing: BodyCompression, body: Uint8Array): AsyncIterable<Uint8Array> | null {
  switch (packing) {
    case 'gzip':
      return inflated('gzip', body);
    case 'zlib':
      return inflated('deflate', body);
    case 'zstd': {
      const frame = zstdFrame(body);
      return frame !== null && frame.window > maxDecompressedBytes ? null : unzstd(body);
    }
    case 'snappy':
    case 's2':
    case 'lz4':
      return null;
  }
}

async function* inflated(format: CompressionFormat, body: Uint8Array): AsyncGenerator<Uint8Array> {
  const source = new Blob([new Uint8Array(body)]).stream();
  const reader = source.pipeThrough(new DecompressionStream(format)).getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}

/**
 * Feeds the library one block at a time, so it decompresses at most one block too many. Input that the library does not
 * validate itself never reaches it.
 */
async function* unzstd(body: Uint8Array): AsyncGenerator<Uint8Array> {
  const { Decompress } = await import('fzstd');
  const made: Uint8Array[] = [];
  const stream = new Decompress((chunk) => void made.push(chunk));
  let at = 0;
  for (const end of zstdParts(body, maxDecompressedBytes)) {
    stream.push(body.subarray(at, end), end === body.length);
    at = end;
    yield* made.splice(0);
  }
  if (at < body.length) throw new Error('no block that is opened here');
}

/** Collects up to `maxBytes` bytes. `null`: the data is damaged. */
async function collect(
  chunks: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<{ readonly bytes: Uint8Array; readonly whole: boolean } | null> {
  const kept: Uint8Array[] = [];
  let size = 0;
  let whole = true;
  try {
    for await (const chunk of chunks) {
      kept.push(chunk);
      size += chunk.length;
      if (size <= maxBytes) continue;
      whole = false;
      break;
    }
  } catch {
    return null;
  }
  const bytes = new Uint8Array(size);
  let at = 0;
  for (const chunk of kept) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return { bytes: bytes.subarray(0, maxBytes), whole };
}
