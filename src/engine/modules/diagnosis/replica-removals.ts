import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ReplicaRemoval } from '#domain/cluster/diagnosis/rule-input.ts';
import { conclaveClientName } from '#domain/cluster/model/client-list.ts';

/** A change of peers shows in the polls only when it has ended, which can be this long after Conclave's request (ms). */
const ownChangeLasts: DurationMs = 3_600_000;

const changesPeers: readonly AuditEntry['command']['kind'][] = [
  'streamScale',
  'streamUpdate',
  'streamMove',
  'streamPeerRemove',
];

/** For each stream, the latest entry in which it lost replicas, unless Conclave asked for that. */
export function replicaRemovals(
  activity: ReadonlyMap<string, ActivityRow>,
  audit: ReadonlyMap<string, AuditEntry>,
): ReadonlyMap<StreamKey, ReplicaRemoval> {
  const latest = new Map<StreamKey, ActivityRow>();
  for (const row of activity.values()) {
    if (row.place?.kind !== 'stream') continue;
    const { stream } = row.place;
    // The polls follow the request, and tell less.
    const isFirstNews = row.kind === 'streamMoved' && row.to === null && latest.get(stream)?.kind !== 'streamChanged';
    if (isFirstNews || replicasSetBy(row) === '1') latest.set(stream, row);
    else if (isNewStart(row)) latest.delete(stream);
  }
  const removals = new Map<StreamKey, ReplicaRemoval>();
  for (const [stream, row] of latest) {
    if (isConclaves(row, stream, audit)) continue;
    const { id, at, client, changes = [] } = row;
    const who = client?.name ?? client?.user ?? client?.address ?? null;
    removals.set(stream, { event: id, at, client: who, fields: changes.map(({ field }) => field) });
  }
  return removals;
}

function replicasSetBy({ changes }: ActivityRow): string | null | undefined {
  return changes?.find(({ field }) => field === 'num_replicas')?.to;
}

/** The stream was created again, or has more replicas again. */
function isNewStart(row: ActivityRow): boolean {
  const hasGrown = row.kind === 'streamMoved' && row.from === null;
  return hasGrown || row.kind === 'streamCreated' || row.kind === 'streamDeleted' || replicasSetBy(row) !== undefined;
}

/** Of a request through an import, servers report only the account, so the audit log has to tell. */
function isConclaves({ client, at }: ActivityRow, stream: StreamKey, audit: ReadonlyMap<string, AuditEntry>): boolean {
  if (client?.address != null) return client.name === conclaveClientName;
  return [...audit.values()].some(
    ({ command, end, at: sent }) =>
      'stream' in command &&
      command.stream === stream &&
      changesPeers.includes(command.kind) &&
      sent <= at &&
      at - (end?.at ?? at) <= ownChangeLasts,
  );
}
