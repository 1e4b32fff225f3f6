import type { AccountId } from '../../base/ids';
import { currentListing } from '../facts/listing';
import type { LoadProgress } from '../model/summary';
import type { AssemblyContext } from './server-snapshots';

/** Does a server that answers have this account, and has not told its streams yet? */
export function isAccountLoading({ snapshots }: AssemblyContext, account: AccountId): boolean {
  return [...snapshots.values()].some(
    ({ answering, facts }) =>
      answering && facts?.listed?.accounts.has(account) === true && currentListing(facts, account) === null,
  );
}

/** Of the streams, in copies: of an account that is still to be read nothing else is known. */
export function loadProgressOf({ snapshots }: AssemblyContext): LoadProgress {
  let read = 0;
  let of = 0;
  for (const { answering, facts } of snapshots.values()) {
    if (!answering || facts === null) continue;
    of += facts.totals?.value.streams ?? 0;
    for (const { latest } of facts.accounts.values()) read += latest.streams.size;
  }
  return { read: Math.min(read, of), of };
}
