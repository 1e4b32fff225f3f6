/** What a parser needs next from the input. The bytes it receives are valid only until its next request. */
export type ByteRequest =
  | { readonly kind: 'take'; readonly bytes: number }
  | { readonly kind: 'skip'; readonly bytes: number }
  /** Up to and including the byte below 0x80 that ends the last of so many varints. */
  | { readonly kind: 'varints'; readonly count: number };

/** A parser that yields requests for bytes, and returns early on malformed input. */
export type ByteParser<T> = Generator<ByteRequest, T, Uint8Array>;

/** The longest encoding of a 64-bit value. */
const maxVarintBytes = 10;
const nothing = new Uint8Array();

/** Feeds a parser the bytes that it requests, from blocks as they arrive. */
export class ByteFeeder<T> {
  readonly #reader: ByteParser<T>;
  #want: ByteRequest | null = null;
  #kept: Uint8Array = nothing;
  #skipped = 0;
  #result: T | null = null;

  constructor(reader: ByteParser<T>) {
    this.#reader = reader;
    this.#next(nothing);
  }

  /** `null` while the parser needs more input. */
  get result(): T | null {
    return this.#result;
  }

  push(block: Uint8Array): void {
    const bytes = this.#kept.length === 0 ? block : joined(this.#kept, block);
    let at = 0;
    for (let want = this.#want; want !== null; want = this.#want) {
      const size = this.#given(want, bytes, at);
      if (size === null) {
        this.#keep(want, bytes.subarray(at));
        return;
      }
      at += size;
      this.#skipped = 0;
      this.#next(want.kind === 'skip' ? nothing : bytes.subarray(at - size, at));
    }
  }

  #keep(want: ByteRequest, rest: Uint8Array): void {
    if (want.kind === 'skip') this.#skipped += rest.length;
    // Copy the bytes: the block belongs to the caller.
    this.#kept = want.kind === 'skip' ? nothing : rest.slice();
  }

  /** How many bytes from `at` satisfy the request; `null` if not all have arrived. */
  #given(want: ByteRequest, bytes: Uint8Array, at: number): number | null {
    const rest = bytes.length - at;
    switch (want.kind) {
      case 'take':
        return rest < want.bytes ? null : want.bytes;
      case 'skip':
        return rest < want.bytes - this.#skipped ? null : want.bytes - this.#skipped;
      case 'varints': {
        let end = at;
        for (let left = want.count; left > 0; left -= 1) end = varintEnd(bytes, end);
        return end > bytes.length ? null : end - at;
      }
    }
  }

  #next(given: Uint8Array): void {
    const step = this.#reader.next(given);
    if (step.done === true) this.#result = step.value;
    this.#want = step.done === true ? null : step.value;
  }
}

/** Beyond the bytes if they end before it. */
export function varintEnd(bytes: Uint8Array, start: number): number {
  let end = start + 1;
  while ((bytes[end - 1] ?? 0) >= 0x80 && end - start < maxVarintBytes) end += 1;
  return end;
}

function joined(a: Uint8Array, b: Uint8Array): Uint8Array {
  const both = new Uint8Array(a.length + b.length);
  both.set(a);
  both.set(b, a.length);
  return both;
}
