import { maxLineBytes } from './greeting';

const lineFeed = 0x0a;

/**
 * Finds the control lines in what a server sends, however the bytes are cut into chunks. Payloads are skipped, so that
 * no publisher can pass a message off as an `-ERR` or an INFO.
 */
export class ProtocolWatch {
  #partial = Buffer.alloc(0);
  #toSkip = 0;

  constructor(private readonly onLine: (line: string) => void) {}

  /** Returns false if a line is too long to be from a server. */
  feed(chunk: Uint8Array): boolean {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    for (let at = 0; ;) {
      const skipped = Math.min(this.#toSkip, bytes.length - at);
      this.#toSkip -= skipped;
      at += skipped;
      const end = bytes.indexOf(lineFeed, at);
      if (this.#partial.length + (end < 0 ? bytes.length : end) - at > maxLineBytes) return false;
      if (end < 0) {
        this.#partial = Buffer.concat([this.#partial, bytes.subarray(at)]);
        return true;
      }
      const line = this.#completeLine(bytes, at, end).trimEnd();
      at = end + 1;
      const size = /^H?MSG /.test(line) ? Number(line.slice(line.lastIndexOf(' ') + 1)) : -1;
      if (Number.isInteger(size) && size >= 0) this.#toSkip = size + '\r\n'.length;
      this.onLine(line);
    }
  }

  /** Copies only a line that began in an earlier chunk. */
  #completeLine(bytes: Buffer, from: number, end: number): string {
    if (this.#partial.length === 0) return bytes.toString('utf8', from, end);
    const line = Buffer.concat([this.#partial, bytes.subarray(from, end)]).toString();
    this.#partial = Buffer.alloc(0);
    return line;
  }
}
