import { isReadable, textOf } from './utf8.ts';

/** A way to display a message body. */
export type BodyFormat = 'text' | 'json' | 'msgpack' | 'cbor' | 'protobuf' | 'hex';

/** Larger bodies are shown only as bytes. */
export const maxTextBytes = 4 * 1024 * 1024;
/** The largest MessagePack, CBOR or Protobuf body to decode. */
export const maxBinaryDecodeBytes = 1024 * 1024;

/**
 * The possible formats of a body, likeliest first, from its `Content-Type` header and its bytes. MessagePack and CBOR
 * have no signature, so they are tried for binary data that starts with a map or array.
 */
export function likelyFormats(body: Uint8Array, contentType: string): readonly BodyFormat[] {
  const type = contentType.toLowerCase();
  const declared: readonly BodyFormat[] = /\b(x-)?msgpack\b/.test(type)
    ? ['msgpack']
    : /\bcbor\b/.test(type)
      ? ['cbor']
      : [];
  const text = body.length > maxTextBytes ? null : textOf(body);
  if (text !== null && isReadable(text))
    return [...declared, ...(/^\s*[[{]/.test(text) ? ['json' as const] : []), 'text'];
  const packed: readonly BodyFormat[] = [
    ...(beginsMessagePack(body) ? ['msgpack' as const] : []),
    ...(beginsCbor(body) ? ['cbor' as const] : []),
  ];
  return [...new Set([...declared, ...packed, 'hex' as const])];
}

/** fixmap, fixarray, array 16 or 32, map 16 or 32. */
function beginsMessagePack([first]: Uint8Array): boolean {
  return first !== undefined && ((first >= 0x80 && first <= 0x9f) || (first >= 0xdc && first <= 0xdf));
}

/** Major type 4 (array) or 5 (map), or the self-describing CBOR tag 55799 (RFC 8949, 3.4.6). */
function beginsCbor([first, second, third]: Uint8Array): boolean {
  if (first === undefined) return false;
  return (first >= 0x80 && first <= 0xbf) || (first === 0xd9 && second === 0xd9 && third === 0xf7);
}
