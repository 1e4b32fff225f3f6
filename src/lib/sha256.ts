/** The SHA-256 constants: the first fractional bits of the roots of the first primes. */
const primes = firstPrimes(64);
const rounds = primes.map((prime) => fraction(Math.cbrt(prime)));
const start = primes.slice(0, 8).map((prime) => fraction(Math.sqrt(prime)));

/**
 * Synchronous SHA-256 of a UTF-8 string, for short strings. The browser's implementation is faster, but asynchronous.
 */
export function sha256(text: string): Uint8Array {
  const bytes = new TextEncoder().encode(text);
  const message = new DataView(new ArrayBuffer((((bytes.length + 8) >> 6) + 1) * 64));
  bytes.forEach((byte, at) => message.setUint8(at, byte));
  message.setUint8(bytes.length, 0x80);
  message.setUint32(message.byteLength - 4, bytes.length * 8);
  let state: readonly number[] = start;
  for (let at = 0; at < message.byteLength; at += 64) {
    const mixed = compressBlock(state, message, at);
    state = state.map((word, index) => (word + (mixed[index] ?? 0)) | 0);
  }
  const digest = new DataView(new ArrayBuffer(32));
  state.forEach((word, index) => digest.setInt32(index * 4, word));
  return new Uint8Array(digest.buffer);
}

/** Processes one 64-byte block. */
function compressBlock(state: readonly number[], message: DataView, at: number): readonly number[] {
  const words: number[] = [];
  let [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0] = state;
  rounds.forEach((constant, index) => {
    const before = (back: number) => words[index - back] ?? 0;
    const word =
      index < 16
        ? message.getInt32(at + index * 4)
        : (before(16) + smallSigma(before(15), 7, 18, 3) + before(7) + smallSigma(before(2), 17, 19, 10)) | 0;
    words.push(word);
    const first =
      (h + (rotateRight(e, 6) ^ rotateRight(e, 11) ^ rotateRight(e, 25)) + ((e & f) ^ (~e & g)) + constant + word) | 0;
    const second = (rotateRight(a, 2) ^ rotateRight(a, 13) ^ rotateRight(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    [a, b, c, d, e, f, g, h] = [(first + second) | 0, a, b, c, (d + first) | 0, e, f, g];
  });
  return [a, b, c, d, e, f, g, h];
}

function rotateRight(word: number, by: number): number {
  return (word >>> by) | (word << (32 - by));
}

function smallSigma(word: number, one: number, other: number, shift: number): number {
  return rotateRight(word, one) ^ rotateRight(word, other) ^ (word >>> shift);
}

function fraction(root: number): number {
  return ((root % 1) * 2 ** 32) | 0;
}

function firstPrimes(count: number): readonly number[] {
  const found: number[] = [];
  for (let next = 2; found.length < count; next += 1) if (found.every((prime) => next % prime !== 0)) found.push(next);
  return found;
}
