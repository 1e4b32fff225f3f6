import type { KeyRow, KeysReport } from '#domain/buckets/buckets.ts';
import { mergeKeys } from '#domain/buckets/key-list.ts';

export interface KnownKeys {
  readonly rows: readonly KeyRow[];
  readonly complete: boolean;
  readonly cut: boolean;
}

/** From this many keys on, the list is re-rendered once per second instead of on every report. */
const batchingThreshold = 5000;
const batchInterval = 1000;
/** Until the list is complete, each batch brings other rows into view, whose values are then read. */
const fillingInterval = 3000;

/**
 * The keys of one watch. Forwards reports as they arrive while there are few keys, and otherwise in one-second batches.
 */
export class KeyBatcher {
  #known: KnownKeys = { rows: [], complete: false, cut: false };
  #changed: KeyRow[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #next = 0;

  constructor(private readonly tell: (keys: KnownKeys) => void) {}

  add({ changed, complete, cut }: KeysReport): void {
    this.#changed = this.#changed.concat(changed);
    const completes = complete && !this.#known.complete;
    this.#known = { rows: this.#known.rows, complete: this.#known.complete || complete, cut };
    if (completes || this.#known.rows.length < batchingThreshold) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), Math.max(0, this.#next - performance.now()));
  }

  /** Emits the batched changes. */
  flush(): void {
    this.stop();
    this.#next = performance.now() + (this.#known.complete ? batchInterval : fillingInterval);
    this.#known = { ...this.#known, rows: mergeKeys(this.#known.rows, this.#changed) };
    this.#changed = [];
    this.tell(this.#known);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
