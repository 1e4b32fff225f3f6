import type { ServerName } from '#domain/base/ids.ts';
import type { ReportedConsumer, ReportedStream } from '#domain/replies/jsz.ts';
import type { GroupFacts } from '#domain/replies/raft.ts';
import type { AccountListing, RetainedValue } from '#domain/cluster/facts/listing.ts';
import { isNewer, type Stamp } from '#domain/cluster/facts/stamp.ts';
import type { RaftGroup } from '#domain/cluster/model/cluster-model.ts';
import type { ServerSnapshot } from './server-snapshots.ts';

/** A stream as last reported by one server with a replica. */
export interface StreamRecord {
  readonly snapshot: ServerSnapshot;
  readonly stamp: Stamp;
  readonly detail: ReportedStream;
  readonly source: AccountListing;
}

/**
 * Whether a server claims to lead the group. A standalone server leads its only replica. A server that has just started
 * claims to lead a group without other peers until its Raft group runs; that is ignored for replicated assets.
 */
export function claimsLeadership(
  server: ServerName,
  group: GroupFacts | null,
  configuredReplicas: number | null,
): boolean {
  if (group === null) return true;
  const isAlone = group.raftGroup === null && group.replicas.length === 0;
  return group.leader === server && !(isAlone && configuredReplicas !== null && configuredReplicas > 1);
}

/**
 * The replica's consumers. A server omits those of a replica that has none, as if they had not been requested. Only the
 * count in a later reply shows that the last one is gone.
 */
export function consumersIn({
  stamp,
  source,
  detail,
}: StreamRecord): RetainedValue<readonly ReportedConsumer[]> | null {
  const kept = source.kept.get(detail.name)?.consumers;
  if (kept?.created !== detail.created) return null;
  return detail.state.consumers === 0 && isNewer(stamp, kept.stamp) ? null : kept;
}

/** The record of a group's leader or, without one, of any responding server. */
export function reportingRecord(
  { leadership }: RaftGroup,
  records: readonly StreamRecord[] = [],
): StreamRecord | undefined {
  const leader: ServerName | null = leadership.kind === 'led' ? leadership.by : null;
  return records.find(({ snapshot }) => snapshot.responding && (leader === null || snapshot.name === leader));
}
