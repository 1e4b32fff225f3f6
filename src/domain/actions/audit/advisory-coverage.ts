import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';

/** Whether an account's own advisories reach Conclave. Without them, nothing tells who did what there. */
export type AdvisoryCoverage = { readonly account: AccountId } &
  /** `since`: listening has not been interrupted from then on. */
  (
    | { readonly state: 'received'; readonly since: LocalMs }
    /** `paused`: some are skipped because of a flood. `missing`: it takes an import or a user of the account. */
    | { readonly state: 'paused' | 'missing' | 'unknown' }
  );
