import { useMemo } from 'react';
import type { Incident } from '../../domain/cluster/diagnosis/incident';
import { withoutAccount } from '../../domain/cluster/diagnosis/without-account';
import { useOnlyAccount } from '../account/use-only-account';
import type { TopicListing } from '../engine/row-store';
import { useRows } from '../engine/use-topic';

/** Unordered. They are only current while the cluster's `link` is live. */
export function useIncidents(): TopicListing<Incident> {
  const listing = useRows('incidents');
  const account = useOnlyAccount();
  return useMemo(
    () => (account === null ? listing : { ...listing, rows: listing.rows.map((row) => withoutAccount(row, account)) }),
    [listing, account],
  );
}
