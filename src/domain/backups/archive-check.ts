import { err, ok, type Result } from '#lib/result.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import {
  initialArchiveProgress,
  readArchive,
  type ArchiveContents,
  type ArchiveFault,
  type ArchiveProgress,
} from './archive-reader.ts';
import { ByteFeeder } from './byte-feeder.ts';
import { S2Reader } from './s2-reader.ts';

/**
 * Verifies a backup's compressed data (`stream.tar.s2`) as it arrives: every checksum and every entry. Servers before
 * 2.15 end a failed transfer like a successful one, and the connection may lose the tail, so only the contents show
 * whether it is complete.
 */
export class ArchiveCheck {
  /** The settings of the consumers so far, as far as a restore depends on them. */
  readonly consumers: JsonObject[] = [];
  readonly #progress: ArchiveProgress = { ...initialArchiveProgress };
  readonly #entries = new ByteFeeder(readArchive(this.#progress, (settings) => this.consumers.push(settings)));
  readonly #packed = new S2Reader((block) => {
    this.#unpacked += block.length;
    this.#entries.push(block);
  });
  #unpacked = 0;
  #isReadable = true;

  /** Returns `false` if there is no point in continuing. */
  push(bytes: Uint8Array): boolean {
    this.#isReadable &&= this.#packed.push(bytes);
    return this.#isReadable && this.#entries.result === null;
  }

  /** Decompressed bytes so far. */
  get unpacked(): number {
    return this.#unpacked;
  }

  get progress(): Readonly<ArchiveProgress> {
    return this.#progress;
  }

  /** Call after the last byte. */
  end(): Result<ArchiveContents, ArchiveFault> {
    const fault = this.#entries.result;
    const { ended, format, messages, firstSeq, lastSeq, consumers } = this.#progress;
    if (!this.#packed.isBegun) return err('notArchive');
    if (!this.#isReadable) return err('damaged');
    if (fault !== null) return err(fault);
    if (!ended || format === null || !this.#packed.isWhole) return err('truncated');
    return ok({ format, messages: format === 'messages' ? { count: messages, firstSeq, lastSeq } : null, consumers });
  }
}
