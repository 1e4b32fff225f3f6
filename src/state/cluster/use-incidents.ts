import { useMemo } from 'react';
import { deepEqual } from '#domain/base/equality.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import { isProblem, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { withoutAccount } from '#domain/cluster/diagnosis/without-account.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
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

/** The open findings of problems that name this very thing. While it has one, no headline calls it healthy. */
export function useFindingsOf(part: Exclude<ClusterPart, { kind: 'meta' }>): readonly Finding[] {
  const isOwn = ({ name: _, ...subject }: FindingSubject) => deepEqual(subject, part);
  return useRows('incidents')
    .rows.filter(isProblem)
    .flatMap(({ findings }) => findings)
    .filter(({ phase, severity, subjects }) => phase === 'open' && severity !== 'advice' && subjects.some(isOwn));
}
