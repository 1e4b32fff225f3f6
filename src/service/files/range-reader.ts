import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { freeBytes } from '#service/free-bytes.ts';

/** Limits of the bytes in one request. */
const minRangeBytes = 64 * 1024;
const maxRangeBytes = 4 * 1024 * 1024;
/** What nginx accepts by default. */
const modestRangeBytes = 1024 * 1024;
/** Requests beyond what is being read. A browser opens six connections to a host. */
const rangesAhead = 4;
const maxBytesAhead = 2 * maxRangeBytes;
/** Ranges are sized to arrive within about this long (ms), because a server abandons a restore after 5 s of silence. */
const targetDuration: DurationMs = 1000;

/** Resolves with `null` if the bytes cannot be read. */
export type FetchRange = (start: number, end: number) => Promise<Uint8Array | null>;

interface RequestedRange {
  readonly start: number;
  readonly end: number;
  readonly bytes: ReturnType<FetchRange>;
  /** The reads that have yet to copy from it. */
  readers: number;
}

/** Reads a file across a network. While the reads are sequential, it reads ahead to hide the round trips. */
export class RangeReader {
  #ranges: RequestedRange[] = [];
  /** Where the last read ended. */
  #position: number | null = null;
  #rangeBytes = minRangeBytes;
  #maxRangeBytes = maxRangeBytes;

  constructor(
    private readonly size: number,
    private readonly fetchRange: FetchRange,
    private readonly clock: Pick<Clock, 'now'>,
  ) {}

  async read(start: number, end: number): Promise<ArrayBuffer> {
    const result = new Uint8Array(end - start);
    const ranges = this.#cover(start, end);
    for (const range of ranges) range.readers += 1;
    for (const range of ranges) {
      const bytes = await range.bytes;
      if (bytes === null) throw new Error('the file can no longer be read');
      const from = Math.max(start, range.start);
      result.set(bytes.subarray(from - range.start, end - range.start), from - start);
      range.readers -= 1;
      if (range.readers === 0 && !this.#ranges.includes(range)) freeBytes(bytes);
    }
    return result.buffer;
  }

  /** Requests what is missing, and returns the ranges that hold these bytes. */
  #cover(start: number, end: number): readonly RequestedRange[] {
    const isSequential = start === this.#position;
    const ranges = isSequential ? this.#ranges : [];
    const ahead = Math.min(rangesAhead * this.#rangeBytes, maxBytesAhead);
    const [wanted, limit] = isSequential ? [end + ahead, this.size] : [end, end];
    for (let at = ranges.at(-1)?.end ?? start; at < Math.min(wanted, limit); at += this.#rangeBytes) {
      ranges.push(this.#request(at, Math.min(at + this.#rangeBytes, limit)));
    }
    this.#position = end;
    this.#ranges = ranges.filter((range) => range.end > end);
    return ranges.filter((range) => range.start < end);
  }

  #request(start: number, end: number): RequestedRange {
    const askedAt = this.clock.now();
    const bytes = this.#fetch(start, end).finally(() => {
      const fitting = Math.floor(((end - start) * targetDuration) / Math.max(1, this.clock.now() - askedAt));
      this.#rangeBytes = Math.max(minRangeBytes, Math.min(fitting, 2 * this.#rangeBytes, this.#maxRangeBytes));
    });
    return { start, end, bytes, readers: 0 };
  }

  /** A proxy may refuse a large request, so its bytes are asked for again in smaller ones. */
  async #fetch(start: number, end: number): ReturnType<FetchRange> {
    const whole = await this.fetchRange(start, end);
    if (whole !== null || end - start <= modestRangeBytes) return whole;
    this.#maxRangeBytes = modestRangeBytes;
    const bytes = new Uint8Array(end - start);
    for (let at = start; at < end; at += modestRangeBytes) {
      const part = await this.fetchRange(at, Math.min(at + modestRangeBytes, end));
      if (part === null) return null;
      bytes.set(part, at - start);
    }
    return bytes;
  }
}
