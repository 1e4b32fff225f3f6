import { maxKeys, type KeyRow, type KeysReport } from '#domain/buckets/buckets.ts';
import type { ContentLease, OverBudget } from '#domain/account/content-budget.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { keyRowOf } from '#domain/buckets/key-row.ts';
import type { DeliveredMessage } from '#domain/messages/reading/delivered-message.ts';
import { patternMatches } from '#domain/session/access/rights.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { watchKeys } from '#transport/account-keys.ts';
import { onAbort } from '#transport/listeners.ts';
import { memoryFor } from '#commands/account/content-access.ts';
import { firstRevision } from '#commands/account/jobs.ts';
import { clientFailure, type OwnBucket } from '#commands/account/own-connection.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';

/** Maximum rows per response. More at once would make the page stutter. */
const maxChangedRows = 5000;
/** The memory of a row without its key (bytes). */
const rowBytes = 220;
/** What a watch takes before it has any row, so that the budget also limits their number (bytes). */
const watchBytes = 256 * 1024;

interface WatchedBucket extends OwnBucket {
  readonly readName: () => Queried<string | undefined>;
}

/** The keys of a bucket, kept current for as long as a page follows them. */
export class WatchedKeys {
  #onFilled: () => void = () => undefined;
  /** Resolves when the watch is over, with its failure if it had one. */
  readonly ended: Promise<AccountQueryError | null>;
  /** Resolves once it has all the rows that it will get at first, or has ended. */
  readonly filled = new Promise<void>((resolve) => (this.#onFilled = resolve));
  /** Ordered by last change. */
  readonly #rows = new Map<string, { readonly row: KeyRow; readonly update: number }>();
  readonly #followers = new Set<() => void>();
  readonly #stop = new AbortController();
  readonly #state = { complete: false, cut: false };
  /** Enough to read a value. */
  readonly #spare: number;
  #updates = 0;
  #bytes = 0;
  #refusal: OverBudget | null = null;

  constructor(
    { transport, place, readName }: WatchedBucket,
    filter: string,
    private readonly lease: ContentLease,
    after: Promise<void> = Promise.resolve(),
  ) {
    this.#spare = memoryFor(Math.max(batchBytes, transport.link?.maxPayload ?? 0));
    const complete = () => {
      this.#state.complete = !this.#stop.signal.aborted;
      this.#onFilled();
      this.#changed();
    };
    // For `a*`, older servers begin with `ab` too, but would not tell of its changes.
    const key = (entry: DeliveredMessage) => {
      const row = keyRowOf(entry, place.bucket);
      if (filter === '>' || patternMatches(filter, row.key.split('.'))) this.#take(row);
    };
    const listener = { key, complete };
    const { signal } = this.#stop;
    this.ended = after
      .then(async () => {
        if (signal.aborted || !this.#hasRoom(watchBytes)) return null;
        const name = await readName();
        if (!name.ok) return name.error;
        const stored = { ...place, storedAs: name.value };
        const fault = await watchKeys(transport, stored, filter, listener, signal);
        return fault && clientFailure(fault);
      })
      .then((failure) => this.#refusal ?? failure)
      .finally(() => {
        this.#end();
        this.#onFilled();
      });
  }

  /** Whether a new list would have the same rows. A watch is not told of keys that expire, or of a purge of the stream. */
  isAsGoodAsNew(storedKeys: number | undefined): boolean {
    const { complete, cut } = this.#state;
    // That number is a poll old, so what is cheap to read is read again.
    const isConfirmed = !cut && this.#rows.size > maxChangedRows && this.#rows.size === storedKeys;
    return !this.#stop.signal.aborted && (!complete || isConfirmed);
  }

  /** Counts the updates so far, and then each further one. The watch ends with its last follower. */
  follow(changed: (updates?: number) => void, signal: AbortSignal): Promise<AccountQueryError | null> {
    this.#followers.add(changed);
    if (this.#updates > 0) changed(this.#updates);
    return new Promise((resolve, reject) => {
      const forget = onAbort(signal, () => {
        this.#followers.delete(changed);
        if (this.#followers.size === 0) this.#end();
        resolve(null);
      });
      void this.ended.then(resolve, reject).finally(forget);
    });
  }

  /** `after` and `upTo` are revisions of a job that follows it. */
  report(after: number): { readonly report: KeysReport; readonly upTo?: number } {
    const changed: KeyRow[] = [];
    const report = { kind: 'keys', changed, ...this.#state } as const;
    for (const { row, update } of this.#rows.values()) {
      const revision = firstRevision + update;
      if (revision <= after) continue;
      if (changed.length === maxChangedRows) return { report: { ...report, complete: false }, upTo: revision - 1 };
      changed.push(row);
    }
    return { report };
  }

  #take(row: KeyRow): void {
    if (this.#stop.signal.aborted) return;
    const isKnown = this.#rows.delete(row.key);
    if (!isKnown && (this.#state.cut || this.#rows.size >= maxKeys || !this.#hasRoom(rowBytes + row.key.length))) {
      this.#state.cut = this.#refusal === null;
      this.#onFilled();
    } else {
      this.#rows.set(row.key, { row, update: this.#updates + 1 });
      this.#changed();
    }
  }

  /** A list that has most of the room itself is cut. One that others crowd out is refused, and can be read later. */
  #hasRoom(bytes: number): boolean {
    const refusal = this.lease.grow(bytes, this.#spare);
    if (refusal === null) this.#bytes += bytes;
    else if (this.#rows.size === 0 || 2 * this.#bytes < refusal.limitBytes - this.#spare) {
      this.#refusal = refusal;
      this.#end();
    }
    return refusal === null;
  }

  #changed(): void {
    this.#updates += 1;
    for (const changed of this.#followers) changed();
  }

  #end(): void {
    this.#stop.abort();
    this.lease.release();
  }
}
