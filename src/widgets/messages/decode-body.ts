import { maxBinaryDecodeBytes, maxTextBytes } from '../../domain/messages/bodies/body-format';
import { jsonLines } from '../../domain/messages/bodies/json-lines';
import type { BodyLine } from '../../domain/messages/bodies/lines';
import { isCompleteMessagePack } from '../../domain/messages/bodies/message-pack';
import { textOf } from '../../domain/messages/bodies/utf8';
import { valueLines } from '../../domain/messages/bodies/value-lines';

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
  // Keep 64-bit integers exact.
  return (body) => decode(body, { useBigInt64: true, ...limits, ...sizes });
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
