import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import type { RaftNode } from '#domain/replies/raftz.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { currentListing } from '#domain/cluster/facts/listing.ts';
import { raftKey, type RaftReport } from '#domain/cluster/facts/raft-reports.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { storePosition, type StorePosition } from '#domain/cluster/raft/store-position.ts';
import type { RaftPosition } from './raft-log.ts';

/** One server's latest report on its replica of a stream. */
export interface StoreReport {
  readonly detail: ReportedStream;
  readonly stamp: Stamp;
  readonly position: StorePosition;
}

/** RAFTZ is polled every 2 s, so an older report from a responding server is for a replica that it no longer has. */
const maxRaftReportAge: DurationMs = 10_000;

/** The store's state, from JSZ. */
export function storeReport(facts: ClusterFacts, stream: StreamModel, server: ServerName | null): StoreReport | null {
  const known = server === null ? undefined : facts.servers.get(server);
  const listing = known && currentListing(known, stream.account);
  const detail = listing?.streams.get(stream.name);
  if (!known || !listing || !detail) return null;
  const previous = known.accounts.get(stream.account)?.previous ?? null;
  const { stamp } = listing;
  return { detail, stamp, position: storePosition(detail, stamp, previous) };
}

/** The log's state, from RAFTZ. For a server that is not responding, the last known one, however old. */
export function raftReport(
  facts: ClusterFacts,
  stream: StreamModel,
  server: ServerName | null,
  responding: boolean,
  now: LocalMs,
): RaftReport | null {
  if (server === null || stream.group.name === null) return null;
  const report = facts.raft.get(server)?.get(raftKey(stream.account, stream.group.name)) ?? null;
  return report && responding && now - report.stamp.at > maxRaftReportAge ? null : report;
}

export function raftPosition({ stamp, node }: RaftReport): RaftPosition {
  const { firstIndex, applied, committed, lastIndex, term, state } = node;
  return {
    first: firstIndex,
    applied,
    committed,
    last: lastIndex,
    term,
    state,
    queues: queuesOf(node),
    catchingUp: node.catchingUp,
    paused: node.paused,
    observer: node.observer,
    overrun: node.overrun,
    walError: node.walError,
    asOf: stamp.at,
  };
}

function queuesOf({ applyQueue, proposalQueue, entryQueue, responseQueue }: RaftNode): RaftPosition['queues'] {
  return { apply: applyQueue, proposals: proposalQueue, entries: entryQueue, responses: responseQueue };
}
