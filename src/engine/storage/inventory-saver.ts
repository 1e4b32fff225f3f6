import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { BlockKey, Inventory } from '#domain/cluster/inventory/inventory.ts';
import type { InventoryStore } from './inventory-store.ts';

/** Changes are batched for this long (ms). */
const debounce: DurationMs = 2000;
/** Minimum time between writes (ms), because stream positions change with every poll. */
const spacing: DurationMs = 10_000;

/** Saves the changes to one cluster's inventory in the background. */
export class InventorySaver {
  readonly #clock: Clock;
  readonly #store: InventoryStore;
  readonly #cluster: string;
  readonly #onError: (error: unknown) => void;
  #latest: Inventory | null = null;
  #saved: Inventory;
  #cancel: Cancel | null = null;
  #lastSave = Number.NEGATIVE_INFINITY;

  constructor(
    clock: Clock,
    store: InventoryStore,
    cluster: string,
    saved: Inventory,
    onError: (error: unknown) => void,
  ) {
    this.#clock = clock;
    this.#store = store;
    this.#cluster = cluster;
    this.#saved = saved;
    this.#onError = onError;
  }

  keep(inventory: Inventory): void {
    this.#latest = inventory;
    if (this.#cancel || inventory === this.#saved) return;
    const delay = Math.max(debounce, this.#lastSave + spacing - this.#clock.now());
    this.#cancel = this.#clock.after(delay, () => this.#save());
  }

  flush(): void {
    if (this.#cancel) this.#save();
  }

  #save(): void {
    this.#cancel?.();
    this.#cancel = null;
    const latest = this.#latest;
    if (!latest || latest === this.#saved) return;
    const before = this.#saved;
    const changed = new Map([...latest.blocks].filter(([key, block]) => before.blocks.get(key) !== block));
    const gone: BlockKey[] = [...before.blocks.keys()].filter((key) => !latest.blocks.has(key));
    this.#saved = latest;
    this.#lastSave = this.#clock.now();
    this.#store.save(this.#cluster, changed, gone).catch(this.#onError);
  }
}
