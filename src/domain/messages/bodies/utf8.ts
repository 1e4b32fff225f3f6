const exact = { fatal: true, ignoreBOM: true };
const lenient = new TextDecoder('utf-8', { ignoreBOM: true });

/** In a browser, a call of the decoder takes longer than copying a text in ASCII of up to this length. */
const shortLength = 64;
/** One for each length. `apply` reads an array several times as fast as it reads bytes. */
const codeLists = Array.from({ length: shortLength + 1 }, (_, length) => Array.from({ length }, () => 0));

/** Decodes UTF-8, with U+FFFD in place of what is invalid. */
export function lenientText(bytes: Uint8Array, from = 0, to = bytes.length): string {
  const codes = codeLists[to - from];
  if (codes === undefined) return lenient.decode(bytes.subarray(from, to));
  let bits = 0;
  for (let at = from; at < to; at += 1) bits |= codes[at - from] = bytes[at] ?? 0;
  return bits < 0x80 ? String.fromCharCode.apply(null, codes) : lenient.decode(bytes.subarray(from, to));
}

/** Decodes UTF-8; `null` if it is invalid. */
export function textOf(bytes: Uint8Array): string | null {
  const text = lenientText(bytes);
  if (!text.includes('\ufffd')) return text;
  // U+FFFD may be what is stored. A strict decoder would tell, but its exception takes many times as long as this.
  return new TextEncoder().encode(text).every((byte, at) => byte === bytes[at]) ? text : null;
}

/** Decodes the first bytes, tolerating a truncated last character; `null` if they are invalid UTF-8. */
export function textStart(bytes: Uint8Array, maxBytes: number): string | null {
  if (bytes.length <= maxBytes) return textOf(bytes);
  try {
    // Streaming mode buffers a truncated character, so use a new decoder each time.
    return new TextDecoder('utf-8', exact).decode(bytes.subarray(0, maxBytes), { stream: true });
  } catch {
    return null;
  }
}

/** Valid UTF-8 with a higher share of control characters is treated as binary. */
const maxControlShare = 0.1;

/** Whether this is human-readable text rather than binary data that happens to be valid UTF-8. */
export function isReadable(text: string): boolean {
  if (!/[^ -~\xa0-\uffff]/.test(text)) return true;
  if (text.includes('\u0000')) return false;
  const start = text.slice(0, 4096);
  const controls = start.match(/[\p{Cc}]/gu)?.filter((character) => !/\s/.test(character)).length ?? 0;
  return controls / start.length <= maxControlShare;
}

/** Most Protobuf messages have control characters, or start with the line feed that is the tag of a text in field 1. */
export const isPlainText = (text: string) => !/^\n|[^\P{Cc}\t\n\r]/u.test(text);
