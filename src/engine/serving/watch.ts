import type { TopicName } from '../../contract/contract';
import type { PatchMessage, TopicFilter } from '../protocol';
import type { TopicRows } from '../session/engine-view';

/** Maximum rows per patch. The page reads a patch in one task, which takes about 10 ms for this many streams. */
const maxRows = 250;

/** One of the page's watches: the rows sent so far, and their handles. */
export class TopicWatch {
  readonly id: number;
  readonly topic: TopicName;
  readonly filter: TopicFilter;
  readonly #sent = new Map<string, { readonly handle: number; readonly row: unknown }>();
  #current: TopicRows = new Map();
  /** The keys of the changed rows that no patch has had yet. `null`: the current rows have not been compared. */
  #unsent: string[] | null = null;
  #nextHandle = 0;
  #epoch = 0;
  #seq = 0;
  /** Nothing has been sent in this epoch, not even an empty snapshot. */
  #fresh = true;
  #dirty = false;

  constructor(id: number, topic: TopicName, filter: TopicFilter) {
    this.id = id;
    this.topic = topic;
    this.filter = filter;
  }

  /** Whether a patch is due. */
  get dirty(): boolean {
    return this.#dirty;
  }

  /** Whether the page is still waiting for its first patch. */
  get fresh(): boolean {
    return this.#fresh;
  }

  /** `null`: the rows are not known yet, which is not the same as none. */
  update(rows: TopicRows | null): void {
    if (rows === null || (rows === this.#current && !this.#fresh)) return;
    this.#current = rows;
    this.#unsent = null;
    this.#dirty = true;
  }

  /** Starts a new epoch for a new connection. The page drops all rows. */
  restart(): void {
    this.#sent.clear();
    this.#current = new Map();
    this.#unsent = null;
    this.#epoch += 1;
    this.#seq = 0;
    this.#fresh = true;
    this.#dirty = false;
  }

  /** Builds the next patch from the current rows, which merges queued changes. `null`: nothing changed. */
  next(): PatchMessage | null {
    const gone = this.#unsent === null ? this.#compare() : [];
    const rows = (this.#unsent?.splice(0, maxRows) ?? []).map((key) => {
      const sent = { handle: this.#sent.get(key)?.handle ?? this.#nextHandle++, row: this.#current.get(key) };
      this.#sent.set(key, sent);
      return sent;
    });
    const last = !this.#unsent?.length;
    this.#dirty = !last;
    if (rows.length === 0 && gone.length === 0 && !this.#fresh) return null;
    this.#fresh = false;
    this.#seq += 1;
    const { id: watch, topic } = this;
    const [epoch, seq, count] = [this.#epoch, this.#seq, this.#current.size];
    return { type: 'patch', watch, topic, epoch, seq, count, rows, gone, last };
  }

  /** Queues the rows that have changed. Returns the handles of those that are gone. */
  #compare(): number[] {
    const unsent: string[] = [];
    let remaining = 0;
    this.#current.forEach((row, key) => {
      const sent = this.#sent.get(key);
      if (sent) remaining += 1;
      if (sent?.row !== row) unsent.push(key);
    });
    this.#unsent = unsent;
    const gone: number[] = [];
    if (remaining === this.#sent.size) return gone;
    for (const [key, { handle }] of this.#sent) {
      if (this.#current.has(key)) continue;
      gone.push(handle);
      this.#sent.delete(key);
    }
    return gone;
  }
}
