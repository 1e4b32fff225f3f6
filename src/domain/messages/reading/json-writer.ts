const [space, quote, backslash, tilde] = [0x20, 0x22, 0x5c, 0x7e];
const pieceBytes = 256 * 1024;
/** JavaScript's own functions are faster for a text that is longer than this. */
const shortLength = 256;
const encoder = new TextEncoder();

/**
 * Collects JSON as UTF-8. A save writes millions of short texts, and copying each straight to its place takes less than
 * half the time of quoting, joining and encoding them as strings.
 */
export class JsonWriter {
  readonly #pieces: Uint8Array<ArrayBuffer>[] = [];
  readonly #open = new Uint8Array(pieceBytes);
  readonly #view = new DataView(this.#open.buffer);
  #at = 0;
  #closedBytes = 0;

  get byteLength(): number {
    return this.#closedBytes + this.#at;
  }

  /** All that has been written, in order. */
  pieces(): readonly Uint8Array<ArrayBuffer>[] {
    return [...this.#pieces, this.#open.slice(0, this.#at)];
  }

  /** Adds a text that is JSON already, or a part of it. */
  raw(json: string): this {
    if (json.length > shortLength) return this.#encode(json);
    let at = this.#roomFor(json.length);
    for (let index = 0; index < json.length; index += 1) {
      const code = json.charCodeAt(index);
      if (code > tilde) return this.#encode(json);
      this.#open[at++] = code;
    }
    this.#at = at;
    return this;
  }

  /** Adds a text as `oneLineJson` writes it. */
  string(text: string): this {
    if (text.length > shortLength) return this.#encode(oneLineJson(text));
    let at = this.#roomFor(2 * text.length + 2);
    this.#open[at++] = quote;
    for (let index = 0; index < text.length; index += 1) {
      const code = text.charCodeAt(index);
      if (code < space || code > tilde) return this.#encode(oneLineJson(text));
      if (code === quote || code === backslash) this.#open[at++] = backslash;
      this.#open[at++] = code;
    }
    this.#open[at++] = quote;
    this.#at = at;
    return this;
  }

  /** Adds bytes as a string, if all are printable ASCII or blanks. That takes a third of the time of making text of them. */
  ascii(key: string, bytes: Uint8Array): boolean {
    const maxBytes = key.length + 2 * bytes.length + 2;
    if (maxBytes > pieceBytes) return false;
    const start = this.#roomFor(maxBytes);
    const end = copyEscaped(bytes, this.#view, this.raw(key).#at);
    this.#at = end ?? start;
    return end !== null;
  }

  #encode(json: string): this {
    const maxBytes = 3 * json.length;
    const at = this.#roomFor(maxBytes);
    if (maxBytes > pieceBytes) this.#close(encoder.encode(json));
    else this.#at += encoder.encodeInto(json, this.#open.subarray(at)).written;
    return this;
  }

  /** Starts a new piece if so many bytes do not fit. Returns where to write. */
  #roomFor(bytes: number): number {
    if (this.#at + bytes <= pieceBytes) return this.#at;
    this.#close(this.#open.slice(0, this.#at));
    return (this.#at = 0);
  }

  #close(piece: Uint8Array<ArrayBuffer>): void {
    this.#pieces.push(piece);
    this.#closedBytes += piece.length;
  }
}

/** The mark of a byte that needs more than a short escape. */
const unfit = 1 << 24;

/** For each byte: the one or two bytes that stand for it, and above them their number. */
const escapes = Uint32Array.from({ length: 256 }, (_, byte) => {
  const at = '"\\\n\r\t'.indexOf(String.fromCharCode(byte));
  if (at >= 0) return backslash | ('"\\nrt'.charCodeAt(at) << 8) | (2 << 16);
  return byte < space || byte > tilde ? unfit : byte | (1 << 16);
});

/** Returns where the string ends, or `null` if a byte is unfit. No branch depends on a quote, which JSON is full of. */
function copyEscaped(bytes: Uint8Array, to: DataView, at: number): number | null {
  const [table, { length }] = [escapes, bytes];
  to.setUint8(at++, quote);
  for (let index = 0; index < length; index += 1) {
    const escaped = table[bytes[index] ?? 0] ?? unfit;
    if (escaped === unfit) return null;
    to.setUint16(at, escaped, true);
    at += escaped >> 16;
  }
  to.setUint8(at++, quote);
  return at;
}

/** Some readers also split lines at these three characters. */
const lineBreaks = /[\u0085\u2028\u2029]/g;
const escape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

export function oneLineJson(value: object | string): string {
  return JSON.stringify(value).replace(lineBreaks, escape);
}
