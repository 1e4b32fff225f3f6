import { accountOfEntry, type EntryOutline } from '#domain/actions/audit/activity-filter.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { AffectedStream, IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import { noImpact } from '#domain/cluster/incidents/impact.ts';
import { affectedStreamsOf, maxIncidents, maxNamedStreams, type IncidentLog } from '#domain/cluster/incidents/log.ts';
import { streamOfPart } from '#domain/cluster/model/cluster-part.ts';
import type { ActivityLog } from '#engine/modules/activity/activity-log.ts';
import { unendedEntries } from '#engine/modules/activity/unended-entries.ts';

/**
 * An account's outages up to a time, from the entries about its streams. The cluster's records would not do: their
 * times depend on the streams of other accounts.
 */
export function earlierOutages(log: ActivityLog, account: AccountId, until: LocalMs): readonly IncidentRecord[] {
  const isWanted = (row: EntryOutline) =>
    row.kind === 'streamAvailable' && row.since < row.at && row.at <= until && accountOfEntry(row) === account;
  const archived = log.archive.shelves.get('outages')?.select(isWanted, Infinity) ?? [];
  const rows = [...archived, ...[...log.rows.values()].filter(isWanted)].sort((a, b) => a.since - b.since);

  const outages: { readonly from: LocalMs; to: LocalMs; readonly streams: Map<StreamKey, AffectedStream> }[] = [];
  for (const { since, at, place, subject } of rows) {
    if (since > (outages.at(-1)?.to ?? 0)) outages.push({ from: since, to: at, streams: new Map() });
    const [outage, key] = [outages.at(-1), streamOfPart(place)];
    if (outage === undefined || key === null) continue;
    outage.to = localMs(Math.max(outage.to, at));
    outage.streams.set(key, { key, accountName: subject.slice(0, subject.lastIndexOf('/')) });
  }
  return outages.slice(-maxIncidents).map(({ from, to, streams }, index, all) => ({
    id: index - all.length,
    begin: { kind: 'seen', at: from },
    end: { kind: 'seen', at: to },
    unseenSince: null,
    hasGap: false,
    servers: [],
    metas: [],
    unavailable: affectedStreamsOf([...streams.values()], maxNamedStreams),
    degraded: { count: 0, named: [] },
  }));
}

/** What an account's incidents begin with. Conclave has been watching for as long as it has watched the cluster. */
export function joinedLog(whole: IncidentLog, log: ActivityLog, account: AccountId, now: LocalMs): IncidentLog {
  const down = [...unendedEntries(log.rows.values()).values()].filter(
    (row) => row.kind === 'streamUnavailable' && accountOfEntry(row) === account,
  );
  const begin = { kind: 'seen', at: localMs(Math.min(...down.map(({ at }) => at))) } as const;
  const open = { begin, unseenSince: null, hasGap: false, impact: noImpact, suspectedAt: now };
  return { ...whole, ended: [], open: down.length === 0 ? null : open };
}
