import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { FailureLedger, SavedMessage } from '#domain/failures/ledger.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { droppedLineOf, journalHead, lineOf, readLine } from './failure-lines.ts';
import { causeOf, errorCode } from './files.ts';
import { appendLines, linesOf } from './line-file.ts';
import { putFile } from './put-file.ts';
import { diskOf } from './state-disk.ts';

/** The file is written anew once it has this many lines more than twice its messages. */
const spareLines = 10_000;
const pieceLength = 128 * 1024;

/** Keeps one cluster's tracked messages in a file that grows by a line for each change. It holds no subject and no body. */
export class FailureJournal {
  /** Whether each message is dropped. */
  #unsaved = new Map<TrackedMessage, boolean>();
  /** In the file. `null`: it has to be written anew. */
  #lines: number | null = null;

  constructor(
    private readonly path: string,
    private readonly ledger: FailureLedger,
    private readonly warn: (text: string) => void,
  ) {}

  readonly changed = (message: TrackedMessage) => void this.#unsaved.set(message, false);
  readonly dropped = (message: TrackedMessage) => void this.#unsaved.set(message, true);

  /** The messages that an earlier run has left. `null`: there is no journal. */
  async read(): Promise<readonly SavedMessage[] | null> {
    const messages = new Map<string, SavedMessage>();
    let [lines, damaged] = [0, 0];
    try {
      for await (const text of linesOf(this.path)) {
        lines += 1;
        if (lines === 1 && text !== journalHead)
          return await this.#setAside('is damaged, or from another version of Conclave');
        const line = lines === 1 || text === '' ? undefined : readLine(text);
        if (line === null) damaged += 1;
        if (!line) continue;
        const key = `${String(line.id)} ${line.account}`;
        if ('isDropped' in line) messages.delete(key);
        else messages.set(key, line);
      }
    } catch (error) {
      return errorCode(error) === 'ENOENT' ? null : this.#setAside(`cannot be read (${causeOf(error)})`);
    }
    if (damaged > 0) this.warn(`${this.path} has ${String(damaged)} damaged lines, which are left out.`);
    if (damaged === 0 && lines > 0) this.#lines = lines;
    return [...messages.values()];
  }

  /** Rejects unless all changes so far are on disk. Calls must take turns. */
  async save(): Promise<void> {
    if (this.#unsaved.size === 0) return;
    const changes = this.#unsaved;
    this.#unsaved = new Map();
    const write = () => this.#write(changes);
    try {
      await (diskOf(this.path)?.attempt(resolve(this.path), write) ?? write());
    } catch (error) {
      for (const [message, isDropped] of this.#unsaved) changes.set(message, isDropped);
      this.#unsaved = changes;
      this.#limitUnsaved();
      throw error;
    }
  }

  /** A disk that fails for long must not fill the memory with dropped messages. Any one change has the file written anew. */
  #limitUnsaved(): void {
    if (this.#unsaved.size <= this.ledger.size + spareLines) return;
    const [first] = this.#unsaved;
    this.#unsaved = new Map(first && [first]);
    this.#lines = null;
  }

  async #write(changes: ReadonlyMap<TrackedMessage, boolean>): Promise<void> {
    const { ledger, path } = this;
    const lines = (this.#lines ?? Infinity) + changes.size;
    if (lines <= 2 * ledger.size + spareLines && existsSync(path)) {
      await appendLines(
        path,
        inPieces(changes, ([message, isDropped]) => (isDropped ? droppedLineOf(message) : lineOf(message))),
      );
      this.#lines = lines;
      return;
    }
    const { all } = ledger;
    await putFile(path, inPieces(all, lineOf, `${journalHead}\n`));
    this.#lines = all.length;
  }

  /** The next save would overwrite it. */
  async #setAside(problem: string): Promise<readonly SavedMessage[]> {
    const aside = `${this.path}.unread`;
    await rename(this.path, aside).catch(() => undefined);
    this.warn(`${this.path} ${problem}. It is now ${aside}, and the list of failed messages starts empty.`);
    return [];
  }
}

/** Each piece is made when the one before is written, so a long text neither holds up the thread nor is in memory at once. */
function* inPieces<Item>(items: Iterable<Item>, textOf: (item: Item) => string, head = ''): Generator<string> {
  let piece = head;
  for (const item of items) {
    piece += `${textOf(item)}\n`;
    if (piece.length < pieceLength) continue;
    yield piece;
    piece = '';
  }
  yield piece;
}
