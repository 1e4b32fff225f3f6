import { useMemo } from 'react';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { withoutAccount } from '#domain/cluster/diagnosis/without-account.ts';
import { useOnlyAccount } from '#state/account/use-only-account.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useRows } from '#state/engine/use-topic.ts';

/** Unordered. They are only current while the cluster's `link` is live. */
export function useIncidents(): TopicListing<Incident> {
  const listing = useRows('incidents');
  const account = useOnlyAccount();
  return useMemo(
    () => (account === null ? listing : { ...listing, rows: listing.rows.map((row) => withoutAccount(row, account)) }),
    [listing, account],
  );
}
