import crc32c from 'crc-32/crc32c.js';
import { littleEndian, unpackBlock, unpackedLength } from './s2-block.ts';

/** Encoders never write larger blocks. */
const maxBlockBytes = 4 * 1024 * 1024;
/** Each chunk starts with its type and length. */
const chunkHeaderBytes = 4;
/** A data chunk's contents start with their checksum. */
const checksumSize = 4;
/**
 * Padding and index. The format allows skipping any type from 0x80 up, but then one flipped bit could hide a data
 * chunk.
 */
const skippableChunkTypes: ReadonlySet<number> = new Set([0xfe, 0x99]);

/**
 * Decompresses an S2 stream chunk by chunk as it arrives. Each block is passed on once its checksum is verified, and is
 * valid until the next one. Format: github.com/google/snappy/blob/main/framing_format.txt, with blocks up to 4 MiB.
 */
export class S2Reader {
  #kept = new Uint8Array(256 * 1024);
  #length = 0;
  #begun = false;
  #damaged = false;
  #block = new Uint8Array(64 * 1024);

  constructor(private readonly receive: (block: Uint8Array) => void) {}

  /** Returns `false` if the input is corrupt or not S2; later input is then ignored. */
  push(bytes: Uint8Array): boolean {
    if (this.#damaged) return false;
    this.#keep(bytes);
    let at = 0;
    for (;;) {
      const rest = this.#length - at;
      if (rest < chunkHeaderBytes) break;
      const size = littleEndian(this.#kept, at + 1, 3);
      if (rest < chunkHeaderBytes + size) break;
      const contents = this.#kept.subarray(at + chunkHeaderBytes, at + chunkHeaderBytes + size);
      if (!this.#chunk(this.#kept[at] ?? 0, contents)) {
        this.#damaged = true;
        return false;
      }
      at += chunkHeaderBytes + size;
    }
    this.#kept.copyWithin(0, at, this.#length);
    this.#length -= at;
    return true;
  }

  /** Whether the input ended on a chunk boundary. Only the contents can show that it was the last chunk. */
  get isWhole(): boolean {
    return this.#begun && !this.#damaged && this.#length === 0;
  }

  /** Whether the input started with an S2 stream identifier. */
  get isBegun(): boolean {
    return this.#begun;
  }

  #keep(bytes: Uint8Array): void {
    const length = this.#length + bytes.length;
    if (length > this.#kept.length) {
      const larger = new Uint8Array(Math.max(length, this.#kept.length * 2));
      larger.set(this.#kept.subarray(0, this.#length));
      this.#kept = larger;
    }
    this.#kept.set(bytes, this.#length);
    this.#length = length;
  }

  #chunk(type: number, contents: Uint8Array): boolean {
    if (type === 0xff) {
      const name = String.fromCharCode(...contents.subarray(0, 6));
      this.#begun = contents.length === 6 && (name === 'S2sTwO' || name === 'sNaPpY');
      return this.#begun;
    }
    if (!this.#begun) return false;
    if (type === 0x00) return this.#packed(contents);
    if (type === 0x01) return this.#checked(contents, contents.subarray(checksumSize));
    return skippableChunkTypes.has(type);
  }

  #packed(contents: Uint8Array): boolean {
    const packed = contents.subarray(checksumSize);
    const found = unpackedLength(packed);
    if (found === null || found.length > maxBlockBytes) return false;
    if (found.length > this.#block.length) this.#block = new Uint8Array(found.length);
    const block = this.#block.subarray(0, found.length);
    return unpackBlock(packed, found.start, block) && this.#checked(contents, block);
  }

  #checked(contents: Uint8Array, block: Uint8Array): boolean {
    if (contents.length < checksumSize || block.length > maxBlockBytes) return false;
    const crc = crc32c.buf(block);
    const masked = (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
    if (littleEndian(contents, 0, checksumSize) !== masked) return false;
    this.receive(block);
    return true;
  }
}
