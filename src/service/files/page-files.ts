import type { Clock } from '#domain/base/clock.ts';
import type { FileSource } from '#domain/base/files.ts';
import type { FileReferences } from '#engine/codec.ts';
import type { FileMessage, FileRange } from '#engine/protocol.ts';
import type { AwaitedRanges } from './awaited-ranges.ts';
import { RangeReader } from './range-reader.ts';

/** The files that one page has mentioned. They stay in the page, and are read from there on demand. */
export class PageFiles implements FileReferences {
  /** The addresses that the page has yet to send to. */
  readonly #asked = new Set<string>();
  /** Any part of a file may be kept by a query or a job, so only the garbage collector knows when the last has gone. */
  readonly #unused = new FinalizationRegistry<number>((file) => this.post({ type: 'release', file }));
  #isClosed = false;

  constructor(
    private readonly awaited: AwaitedRanges,
    private readonly clock: Pick<Clock, 'now'>,
    private readonly post: (message: FileMessage) => void,
  ) {}

  rangeOf(value: object): FileRange | null {
    return value instanceof PageFile ? value.range : null;
  }

  fileAt(range: FileRange): FileSource {
    const { file } = range;
    const reader = new RangeReader(range.end, (start, end) => this.#ask({ file, start, end }), this.clock);
    this.#unused.register(reader, file);
    return new PageFile(range, reader);
  }

  /** Fails the read that waits at this address, if it is one of this page. */
  fail(address: string): void {
    if (this.#asked.has(address)) this.awaited.at(address)?.settle(null);
  }

  /** Fails all reads, now and later. */
  close(): void {
    this.#isClosed = true;
    for (const address of this.#asked) this.fail(address);
  }

  #ask(range: FileRange): Promise<Uint8Array | null> {
    if (this.#isClosed) return Promise.resolve(null);
    return new Promise((resolve) => {
      const address = this.awaited.add(range.end - range.start, (bytes) => {
        this.#asked.delete(address);
        resolve(bytes);
      });
      this.#asked.add(address);
      this.post({ type: 'read', range, address });
    });
  }
}

class PageFile implements FileSource {
  constructor(
    readonly range: FileRange,
    private readonly reader: RangeReader,
  ) {}

  get size(): number {
    return this.range.end - this.range.start;
  }

  slice(start: number, end: number): PageFile {
    const at = (offset: number) => this.range.start + Math.min(offset, this.size);
    return new PageFile({ file: this.range.file, start: at(start), end: at(Math.max(start, end)) }, this.reader);
  }

  arrayBuffer(): Promise<ArrayBuffer> {
    return this.reader.read(this.range.start, this.range.end);
  }
}
