import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import { Serial } from '#lib/serial.ts';
import { FailureJournal } from './failure-journal.ts';
import { errorCode, unlessMissing } from './files.ts';
import { decodePart, encodePart, type HistoryContent, type HistoryPart } from './history-format.ts';
import { replaceFile } from './replace-file.ts';
import { safeName } from './safe-name.ts';

/** A test cluster counts as new after each reset. */
export const maxClusterHistories = 10;

/** The folder of history files. Reads and writes take turns, and a failure is a warning. */
export class HistoryFiles {
  readonly #folder: string;
  readonly #warn: (text: string) => void;
  readonly #serial = new Serial();
  /** The latest content by path, in the order of writing. What could not be written waits for the next write. */
  readonly #unwritten = new Map<string, readonly string[]>();
  #isFailing = false;

  constructor(folder: string, warn: (text: string) => void) {
    this.#folder = folder;
    this.#warn = warn;
  }

  /** `null`: it was never saved, or cannot be read. */
  read<Head, Item>(cluster: string, part: HistoryPart<Head, Item>): Promise<HistoryContent<Head, Item> | null> {
    const path = this.#pathOf(cluster, part.name);
    const skip = (problem: string) => {
      this.#warn(`${path} ${problem}. This part of the history starts empty.`);
      return null;
    };
    return this.#serial
      .run(async () => {
        const text = this.#unwritten.get(path)?.join('') ?? (await unlessMissing(readFile(path, 'utf8')));
        if (text === null) return null;
        const content = decodePart(part, text);
        if (content.ok) return content.value;
        return skip(content.error === 'damaged' ? 'is damaged' : 'is from another version of Conclave');
      })
      .catch((error: unknown) => skip(`cannot be read (${reasonOf(error)})`));
  }

  write<Head, Item>(cluster: string, part: HistoryPart<Head, Item>, head: Head, items: Iterable<Item> = []): void {
    const path = this.#pathOf(cluster, part.name);
    this.#unwritten.delete(path);
    this.#unwritten.set(path, encodePart(part, head, items));
    void this.#serial.run(() => this.#writeAll());
  }

  /** The journal of a cluster's failed messages. Its reads and saves take turns with those of the parts. */
  journalOf(cluster: string, ledger: FailureLedger) {
    const journal = new FailureJournal(join(this.#folder, `${safeName(cluster)}.failures.jsonl`), ledger, this.#warn);
    return {
      changed: journal.changed,
      dropped: journal.dropped,
      read: () => this.#serial.run(() => journal.read()),
      save: () => this.#serial.run(() => journal.save()),
    };
  }

  /** Removes the files of the clusters that were saved longest ago, but never those of `cluster`. */
  makeRoomFor(cluster: string): void {
    const remove = async () => {
      const names = (await unlessMissing(readdir(this.#folder))) ?? [];
      const savedAt = new Map([[safeName(cluster), Infinity]]);
      for (const name of names) {
        const { mtimeMs } = await stat(join(this.#folder, name));
        savedAt.set(ownerOf(name), Math.max(mtimeMs, savedAt.get(ownerOf(name)) ?? 0));
      }
      const oldest = [...savedAt].sort(([, a], [, b]) => b - a).slice(maxClusterHistories);
      for (const name of names)
        if (oldest.some(([owner]) => owner === ownerOf(name))) await rm(join(this.#folder, name));
    };
    this.#serial.run(remove).catch((error: unknown) => {
      this.#warn(`Old history in ${this.#folder} cannot be removed (${reasonOf(error)}).`);
    });
  }

  settled(): Promise<void> {
    return this.#serial.idle();
  }

  async #writeAll(): Promise<void> {
    let hasFailed = false;
    for (const [path, content] of [...this.#unwritten]) {
      try {
        await replaceFile(path, content);
        if (this.#unwritten.get(path) === content) this.#unwritten.delete(path);
      } catch (error) {
        if (!this.#isFailing && !hasFailed)
          this.#warn(`History cannot be saved in ${this.#folder} (${reasonOf(error)}). Conclave keeps trying.`);
        hasFailed = true;
      }
    }
    this.#isFailing = hasFailed;
  }

  #pathOf(cluster: string, part: string): string {
    return join(this.#folder, `${safeName(cluster)}.${part}.json`);
  }
}

const ownerOf = (fileName: string) => fileName.split('.', 1)[0] ?? '';
const reasonOf = (error: unknown) => errorCode(error) || String(error);
