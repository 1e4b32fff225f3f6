import type { ServerName } from '../../base/ids';
import type { ReportedStream } from '../../replies/jsz';
import type { GroupFacts } from '../../replies/raft';
import type { AccountListing } from '../facts/listing';
import type { Stamp } from '../facts/stamp';
import type { ServerSnapshot } from './server-snapshots';

/** A stream as one server with a copy last reported it. */
export interface StreamRecord {
  readonly snapshot: ServerSnapshot;
  readonly stamp: Stamp;
  readonly detail: ReportedStream;
  readonly source: AccountListing;
}

/**
 * Does a server say of itself that it leads a group of so many copies? One without clustering leads its only copy. Until its
 * Raft group runs again, a server that has just started names itself leader of a group without any other member.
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
