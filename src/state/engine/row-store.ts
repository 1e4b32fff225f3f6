import { createStore, type StoreApi } from 'zustand/vanilla';
import type { TopicName, Topics } from '#contract/contract.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { PatchMessage } from '#engine/protocol.ts';
import { trust } from './trust.ts';

/** The known rows of a topic. Unchanged rows keep their identity. */
export interface TopicListing<Row> {
  readonly rows: readonly Row[];
  /** False until the first complete snapshot has arrived. */
  readonly loaded: boolean;
}

/** The result of applying a patch. `gap`: a patch was missed and a snapshot is needed. */
export type PatchResult = 'shown' | 'collected' | 'gap';

type Fields = Readonly<Record<string, unknown>>;

/** In rows. */
const compactedFrom = 1000;
const nothing = { rows: [], loaded: false };

/**
 * The rows of one watch. A change in several batches is shown once its last batch arrives. A new epoch replaces the old
 * rows only when it is complete, so a restarted engine does not blank the page.
 */
export class RowStore<Topic extends TopicName> {
  readonly listing: StoreApi<TopicListing<Topics[Topic]>> = createStore(() => nothing);
  #rows = new Map<number, Topics[Topic]>();
  #epoch: number | null = null;
  #seq: number | null = null;

  /** Accepts any sequence number in the next patch, for a new watch or a new engine. */
  expectSnapshot(): void {
    this.#epoch = null;
    this.#seq = null;
  }

  clear(): void {
    this.#rows = new Map();
    this.listing.setState(nothing, true);
  }

  apply(patch: PatchMessage): PatchResult {
    if (patch.epoch !== this.#epoch) {
      this.#rows = new Map();
      this.#epoch = patch.epoch;
    } else if (this.#seq !== null && patch.seq !== this.#seq + 1) {
      return 'gap';
    }
    this.#seq = patch.seq;
    let previous: Fields = {};
    for (const { handle, row } of patch.rows) {
      previous = this.#rows.size < compactedFrom ? trust<Fields>(row) : compacted(trust<Fields>(row), previous);
      this.#rows.set(handle, trust<Topics[Topic]>(previous));
    }
    for (const handle of patch.gone) this.#rows.delete(handle);
    if (!patch.last) return 'collected';
    // Replaces the whole state instead of merging into it.
    this.listing.setState({ rows: [...this.#rows.values()], loaded: true }, true);
    return 'shown';
  }
}

/**
 * A decoded row is a hash table with its own copy of each value. This one shares what its neighbour has too, so that a
 * long list takes a fraction of the memory, and of the garbage collector's pauses.
 */
function compacted(row: Fields, neighbour: Fields): Fields {
  const copy = { ...row };
  for (const key in copy) if (deepEqual(copy[key], neighbour[key])) copy[key] = neighbour[key];
  return copy;
}
