import { maxBinaryDecodeBytes, maxTextBytes } from '#domain/messages/bodies/body-format.ts';
import { jsonLines } from '#domain/messages/bodies/json-lines.ts';
import type { BodyLine } from '#domain/messages/bodies/lines.ts';
import { isCompleteMessagePack } from '#domain/messages/bodies/message-pack.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { valueLines } from '#domain/messages/bodies/value-lines.ts';

/** Decodes a structured format into lines; `null` if the bytes are not in that format or exceed the size limit. */
export async function decodeBodyLines(
  form: 'json' | 'msgpack' | 'cbor',
  body: Uint8Array,
): Promise<readonly BodyLine[] | null> {
  if (form === 'json') {
    const text = body.length > maxTextBytes ? null : textOf(body);
    return text === null ? null : jsonLines(text);
  }
  if (body.length > maxBinaryDecodeBytes || (form === 'msgpack' && !isCompleteMessagePack(body))) return null;
  const read = form === 'msgpack' ? await messagePack() : await cbor();
  try {
    return valueLines(read(body));
  } catch {
    // Any decoding error means a different format. The message is dropped because it quotes the bytes.
    return null;
  }
}

type BodyDecoder = (body: Uint8Array) => unknown;

async function messagePack(): Promise<BodyDecoder> {
  const { decode } = await import('@msgpack/msgpack');
  const limits = {
    maxStrLength: maxBinaryDecodeBytes,
    maxBinLength: maxBinaryDecodeBytes,
    maxExtLength: maxBinaryDecodeBytes,
  };
  const sizes = { maxArrayLength: maxBinaryDecodeBytes, maxMapLength: maxBinaryDecodeBytes };
  const utf8 = new TextDecoder();
  const keyDecoder = {
    canBeCached: () => true,
    decode: (bytes: Uint8Array, at: number, length: number) => keyMark + utf8.decode(bytes.subarray(at, at + length)),
  };
  // Keep 64-bit integers exact.
  return (body) => withoutKeyMarks(decode(body, { useBigInt64: true, keyDecoder, ...limits, ...sizes }));
}

/** The MessagePack library rejects keys such as `constructor`, so it gets each key with this in front. */
const keyMark = '.';

function withoutKeyMarks(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutKeyMarks);
  if (typeof value !== 'object' || value?.constructor !== Object) return value;
  // A key that is a number has no mark.
  const unmarked = (key: string) => (key.startsWith(keyMark) ? key.slice(keyMark.length) : key);
  return new Map(Object.entries(value).map(([key, item]) => [unmarked(key), withoutKeyMarks(item)]));
}

async function cbor(): Promise<BodyDecoder> {
  const { decode } = await import('cborg');
  // Map keys need not be strings.
  return (body): unknown => decode(body, { useMaps: true, tags: anyTag });
}

/** Shows the inner value of any tagged item. */
const anyTag = new Proxy<Record<number, (inner: () => unknown) => unknown>>({}, { get: () => untag });

function untag(inner: () => unknown): unknown {
  return inner();
}
