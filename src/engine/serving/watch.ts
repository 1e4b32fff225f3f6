import type { TopicName } from '#contract/contract.ts';
import type { PatchMessage, TopicFilter } from '#engine/protocol.ts';
import type { TopicRows } from '#engine/session/engine-view.ts';

/** Maximum rows per patch. The page reads a patch in one task, which takes about 10 ms for this many streams. */
const maxRows = 250;

/** One of the page's watches: the rows sent so far, and their handles. */
export class TopicWatch {
  readonly id: number;
  readonly topic: TopicName;
  readonly filter: TopicFilter;
  readonly #sent = new Map<string, { readonly handle: number; readonly row: unknown }>();
  #latest: TopicRows = new Map();
  /** The rows of the change that is being sent, or was sent last. */
  #current = this.#latest;
  /** The keys of that change that no patch has had yet. */
  #unsent: string[] = [];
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
    if (rows === null || (rows === this.#latest && !this.#fresh)) return;
    this.#latest = rows;
    this.#dirty = true;
  }

  /** Starts a new epoch for a new connection. The page drops all rows. */
  restart(): void {
    this.#sent.clear();
    this.#latest = new Map();
    this.#current = this.#latest;
    this.#unsent = [];
    this.#epoch += 1;
    this.#seq = 0;
    this.#fresh = true;
    this.#dirty = false;
  }

  /**
   * Builds the next patch. `null`: nothing changed. The page shows only complete changes, so one that has begun is
   * finished first, and those that came meanwhile are merged into the next.
   */
  next(): PatchMessage | null {
    const gone = this.#unsent.length === 0 ? this.#compare() : [];
    const rows = this.#unsent.splice(0, maxRows).map((key) => {
      const sent = { handle: this.#sent.get(key)?.handle ?? this.#nextHandle++, row: this.#current.get(key) };
      this.#sent.set(key, sent);
      return sent;
    });
    const last = this.#unsent.length === 0;
    this.#dirty = !last || this.#current !== this.#latest;
    if (rows.length === 0 && gone.length === 0 && !this.#fresh) return null;
    this.#fresh = false;
    this.#seq += 1;
    const { id: watch, topic } = this;
    const [epoch, seq, count] = [this.#epoch, this.#seq, this.#current.size];
    return { type: 'patch', watch, topic, epoch, seq, count, rows, gone, last };
  }

  /** Queues the rows that have changed. Returns the handles of those that are gone. */
  #compare(): number[] {
    this.#current = this.#latest;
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
