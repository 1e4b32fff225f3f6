import { maxLineBytes } from './greeting.ts';

const [lineFeed, space, zero, letterH] = [0x0a, 0x20, 0x30, 0x48];
const messageWord = Buffer.from('MSG ').readUInt32BE();

/**
 * Finds the control lines in what a server sends, however the bytes are cut into chunks. Payloads are skipped, so that
 * no publisher can pass a message off as an `-ERR` or an INFO.
 */
export class ProtocolWatch {
  #partial = Buffer.alloc(0);
  #toSkip = 0;

  /** @param onLine gets each control line, and only the word `MSG` for one that announces a message */
  constructor(private readonly onLine: (line: string) => void) {}

  /** Returns where the last whole message or line ends, or 0. `null`: a line is too long to be from a server. */
  feed(chunk: Uint8Array): number | null {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    for (let at = 0, whole = 0; ;) {
      const skipped = Math.min(this.#toSkip, bytes.length - at);
      this.#toSkip -= skipped;
      at += skipped;
      if (this.#toSkip > 0) return whole;
      whole = at;
      const end = bytes.indexOf(lineFeed, at);
      if (this.#partial.length + (end < 0 ? bytes.length : end) - at > maxLineBytes) return null;
      if (end < 0) {
        this.#partial = Buffer.concat([this.#partial, bytes.subarray(at)]);
        return whole;
      }
      if (this.#partial.length === 0) this.#takeLine(bytes, at, end);
      else {
        const line = Buffer.concat([this.#partial, bytes.subarray(at, end)]);
        this.#partial = Buffer.alloc(0);
        this.#takeLine(line, 0, line.length);
      }
      at = end + 1;
    }
  }

  /** Most lines announce a message. Only its size is read of those, because making text of each takes too long. */
  #takeLine(bytes: Buffer, from: number, end: number): void {
    const size = announcedSize(bytes, from, end);
    if (size !== null) this.#toSkip = size + '\r\n'.length;
    this.onLine(size === null ? bytes.toString('utf8', from, end).trimEnd() : 'MSG');
  }
}

/** The last number in a line that starts with `MSG` or `HMSG`. `null`: it is another line. */
function announcedSize(bytes: Buffer, from: number, end: number): number | null {
  const start = bytes[from] === letterH ? from + 1 : from;
  if (end - start < 4 || bytes.readUInt32BE(start) !== messageWord) return null;
  let size = 0;
  for (let at = end - 1, unit = 1; bytes[at] !== space; at -= 1) {
    const digit = (bytes[at] ?? 0) - zero;
    if (digit < 0 || digit > 9) continue;
    size += digit * unit;
    unit *= 10;
  }
  return size;
}
