import { err, ok, type Result } from '#lib/result.ts';
import type { UnpackError } from './transport.ts';

export function contentEncodingOf(headerBlock: Uint8Array | undefined): string | undefined {
  return /\r\ncontent-encoding: *(\S+)/i.exec(new TextDecoder().decode(headerBlock))?.[1];
}

/** Decompresses a payload. The size is capped, because a small message can expand to any size. */
export async function unpack(
  payload: Uint8Array,
  encoding: string | undefined,
  limitBytes: number,
): Promise<Result<Uint8Array, UnpackError>> {
  if (encoding === undefined || encoding === 'identity') {
    return payload.byteLength > limitBytes ? err({ code: 'tooLarge', limitBytes }) : ok(payload);
  }
  return encoding === 'gzip' ? gunzip(payload, limitBytes) : err({ code: 'damaged' });
}

async function gunzip(payload: Uint8Array, limitBytes: number): Promise<Result<Uint8Array, UnpackError>> {
  // Not the body of a `Response`, for which Node loads an HTTP client of 10 MiB.
  const source = new ReadableStream<Uint8Array<ArrayBuffer>>({
    start(controller) {
      controller.enqueue(new Uint8Array(payload));
      controller.close();
    },
  });
  try {
    const whole = await readUpTo(source.pipeThrough(new DecompressionStream('gzip')), limitBytes);
    return whole === null ? err({ code: 'tooLarge', limitBytes }) : ok(whole);
  } catch {
    return err({ code: 'damaged' });
  }
}

/** `null`: the stream is longer than that. */
export async function readUpTo(stream: ReadableStream<Uint8Array>, maxBytes: number): Promise<Uint8Array | null> {
  const reader = stream.getReader();
  const chunks: Uint8Array[] = [];
  let size = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    size += next.value.byteLength;
    if (size > maxBytes) {
      await reader.cancel();
      return null;
    }
    chunks.push(next.value);
  }
  return join(chunks, size);
}

function join(chunks: readonly Uint8Array[], size: number): Uint8Array {
  const [only] = chunks;
  if (only && chunks.length === 1) return only;
  const whole = new Uint8Array(size);
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.byteLength;
  }
  return whole;
}
