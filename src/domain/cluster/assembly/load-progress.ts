import type { AccountId } from '#domain/base/ids.ts';
import { currentListing } from '#domain/cluster/facts/listing.ts';
import type { LoadProgress } from '#domain/cluster/model/summary.ts';
import type { AssemblyContext } from './server-snapshots.ts';

/** Whether a responding server has this account but has not reported its streams yet. */
export function isAccountLoading({ snapshots }: AssemblyContext, account: AccountId): boolean {
  return [...snapshots.values()].some(
    ({ responding, facts }) =>
      responding && facts?.listed?.accounts.has(account) === true && currentListing(facts, account) === null,
  );
}

/** Stream loading progress, in replicas: nothing else is known about an account that is not loaded yet. */
export function loadProgressOf({ snapshots }: AssemblyContext): LoadProgress {
  let read = 0;
  let of = 0;
  for (const { responding, facts } of snapshots.values()) {
    if (!responding || facts === null) continue;
    of += facts.totals?.value.streams ?? 0;
    for (const { latest } of facts.accounts.values()) read += latest.streams.size;
  }
  return of === 0 ? { read, of: null } : { read: Math.min(read, of), of };
}
