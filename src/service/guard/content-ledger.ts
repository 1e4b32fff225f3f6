import { contentLimits } from '#contract/limits.ts';
import type { BudgetHolder, ContentBudget, ContentLease, OverBudget } from '#domain/account/content-budget.ts';
import type { Terminal } from '#service/terminal.ts';
import { Turns } from './turns.ts';

/** The bytes that all clusters hold together, in memory that their threads share. */
export type ContentTotal = Int32Array<SharedArrayBuffer>;

export function newContentTotal(): ContentTotal {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

/** Counts what the accounts of one cluster hold of the service's memory, and shares out its time. */
export class ContentLedger implements ContentBudget {
  readonly #held = new Map<string, number>();
  readonly #turns = new Turns();

  constructor(
    private readonly total: ContentTotal,
    private readonly terminal: Pick<Terminal, 'warn'>,
  ) {}

  lease({ account, isTenant, person }: BudgetHolder): ContentLease {
    const key = JSON.stringify([account, isTenant]);
    let own = 0;
    let lastRefusal: OverBudget | null = null;
    return {
      grow: (bytes, spare = 0) => {
        lastRefusal = this.#refusalOf(key, isTenant, bytes + spare);
        if (lastRefusal !== null) return lastRefusal;
        this.#add(key, bytes);
        own += bytes;
        return null;
      },
      turn: () => this.#turns.take(key),
      release: () => {
        this.#add(key, -own);
        // Only now, because a read may have waited for its turn.
        if (lastRefusal !== null)
          this.terminal.warn(`Refused a request beyond the ${lastRefusal.of}'s budget for contents.`, {
            event: 'refusal',
            person,
            account,
          });
        [own, lastRefusal] = [0, null];
      },
    };
  }

  #refusalOf(key: string, isTenant: boolean, bytes: number): OverBudget | null {
    const { account, allTenants, service, busy } = contentLimits;
    const held = this.#held.get(key) ?? 0;
    if (held + bytes > account) return { kind: 'overBudget', of: 'account', limitBytes: account };
    const limitBytes = isTenant ? allTenants - (held >= busy.from ? busy.leaves : 0) : service;
    return Atomics.load(this.total, 0) + bytes > limitBytes ? { kind: 'overBudget', of: 'service', limitBytes } : null;
  }

  #add(key: string, bytes: number): void {
    const held = (this.#held.get(key) ?? 0) + bytes;
    if (held === 0) this.#held.delete(key);
    else this.#held.set(key, held);
    Atomics.add(this.total, 0, bytes);
  }
}
