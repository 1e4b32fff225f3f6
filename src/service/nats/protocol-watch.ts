import { maxLineBytes } from './greeting';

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
    let rest = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    for (;;) {
      const skipped = Math.min(this.#toSkip, rest.length);
      this.#toSkip -= skipped;
      rest = rest.subarray(skipped);
      const end = rest.indexOf('\n');
      this.#partial = Buffer.concat([this.#partial, end < 0 ? rest : rest.subarray(0, end)]);
      if (this.#partial.length > maxLineBytes) return false;
      if (end < 0) return true;
      const line = this.#partial.toString().trimEnd();
      this.#partial = Buffer.alloc(0);
      rest = rest.subarray(end + 1);
      const [, size] = /^H?MSG .* (\d+)$/s.exec(line) ?? [];
      if (size !== undefined) this.#toSkip = Number(size) + '\r\n'.length;
      this.onLine(line);
    }
  }
}
