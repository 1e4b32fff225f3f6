import { useMemo } from 'react';
import type { LocalMs } from '#domain/base/time.ts';
import type { PastIncident } from '#domain/cluster/diagnosis/finding-record.ts';
import { findingWithoutAccount } from '#domain/cluster/diagnosis/without-account.ts';
import { toStaleIncident } from '#domain/cluster/incidents/incident.ts';
import { toStaleLeaderHistory, type LeaderHistory } from '#domain/cluster/meta/leader-history.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import { useOnlyAccount } from '#state/account/use-only-account.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRows, useSelected } from '#state/engine/use-topic.ts';

/** For rows that describe a period: while the engine is lost, whatever is open was last seen at the time of the last model. */
function useUnseenIfEngineLost<Row>(
  listing: TopicListing<Row>,
  toStale: (row: Row, lastSeen: LocalMs) => Row,
): TopicListing<Row> {
  const isLost = useStaleness() === 'engine';
  const lastSeen = useSelected('cluster', {}, ({ rows }) => (isLost ? rows[0]?.now : undefined));
  return useMemo(
    () => (lastSeen === undefined ? listing : { ...listing, rows: listing.rows.map((row) => toStale(row, lastSeen)) }),
    [lastSeen, listing, toStale],
  );
}

/** The leader history of each meta group. */
export function useLeaderships(): TopicListing<LeaderHistory> {
  return useUnseenIfEngineLost(useRows('leaderships'), toStaleLeaderHistory);
}

/** Outages and all other incidents, unordered. */
export function useIncidentHistory(filter: TopicFilter): TopicListing<PastIncident> {
  const outages = useUnseenIfEngineLost(useRows('incidentRecords', filter), toStaleIncident);
  const findings = useUnseenIfEngineLost(useRows('findingRecords', filter), toStaleIncident);
  const account = useOnlyAccount();
  return useMemo(() => {
    const named = findings.rows.map((row) => (account === null ? row : findingWithoutAccount(row, account)));
    return { rows: [...outages.rows, ...named], loaded: outages.loaded && findings.loaded };
  }, [outages, findings, account]);
}
