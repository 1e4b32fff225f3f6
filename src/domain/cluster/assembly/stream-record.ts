import type { ServerName } from '../../base/ids';
import type { ReportedStream } from '../../replies/jsz';
import type { GroupFacts } from '../../replies/raft';
import type { AccountListing } from '../facts/listing';
import type { Stamp } from '../facts/stamp';
import type { ServerSnapshot } from './server-snapshots';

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
