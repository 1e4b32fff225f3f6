import type { AccountId } from '#domain/base/ids.ts';

const generationSize = 2000;

/** The ids of the latest few thousand advisories. One may arrive on several subscriptions. */
export class RecentIds {
  #older = new Set<string>();
  #newer = new Set<string>();

  /** Returns whether the id is new in this account, whose clients may publish any id. */
  add(account: AccountId | null, advisory: string): boolean {
    const id = `${account ?? ''}\n${advisory}`;
    if (this.#newer.has(id) || this.#older.has(id)) return false;
    if (this.#newer.size >= generationSize) [this.#older, this.#newer] = [this.#newer, new Set()];
    this.#newer.add(id);
    return true;
  }
}
