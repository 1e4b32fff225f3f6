import type { AccountId } from '#domain/base/ids.ts';

/** The service has no memory left for the contents of streams: for this account, or for any. */
export interface OverBudget {
  readonly kind: 'overBudget';
  readonly of: 'account' | 'service';
  readonly limitBytes: number;
}

/** Bytes of memory that one request or job holds. It starts empty. */
export interface ContentLease {
  /** Await before a piece of bulk work, so that other accounts and single requests get in between. */
  readonly turn: () => Promise<void>;
  /** Takes more, unless less than `spare` would be left. */
  readonly grow: (bytes: number, spare?: number) => OverBudget | null;
  /** Gives all back. */
  readonly release: () => void;
}

/** Whose budget it is. An account's tenants cannot use up that of the people who run the cluster. */
export interface BudgetHolder {
  readonly account: AccountId;
  readonly isTenant: boolean;
  readonly person: string;
}

export interface ContentBudget {
  readonly lease: (holder: BudgetHolder) => ContentLease;
}
