import { deepEqual } from '#domain/base/equality.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ReportedStream, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { GroupFacts, PeerFacts } from '#domain/replies/raft.ts';
import { sameState } from '#domain/cluster/facts/same-state.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { contactStatus } from '#domain/cluster/raft/replica-status.ts';
import { sameAsOf } from './same-row.ts';
import { claimsLeadership, type StreamRecord } from './stream-record.ts';

/**
 * Whether a healthy stream's row would come out the same. Only an optimisation: nine in ten streams are idle between
 * polls, and checking is cheaper than rebuilding. Valid only while no server's presence has changed.
 */
export function isStreamUnchanged(
  row: StreamModel,
  before: readonly StreamRecord[] | undefined,
  records: readonly StreamRecord[],
  config: ReportedStreamConfig | null,
  configured: number | null,
  slack: DurationMs,
): boolean {
  if (row.health !== 'healthy' || row.configuredReplicas !== configured || row.config !== config) return false;
  if (before?.length !== records.length || row.replicas.length !== records.length) return false;
  return records.every((record, index) => {
    const known = before[index];
    const replica = row.replicas[index];
    if (!known || replica?.server !== record.snapshot.name) return false;
    // A report that repeats a shortfall confirms it.
    if (replica.shortfall !== undefined) return false;
    // An upstream that was never seen becomes stalled over time, without any change in the reports.
    if ([record.detail.mirror, ...record.detail.sources].some((upstream) => upstream?.active === null)) return false;
    if (
      record.detail.state.lastSeq !== records[0]?.detail.state.lastSeq ||
      !sameAsOf(replica.asOf, record.stamp.at, slack)
    )
      return false;
    return (
      sameDetail(record, known.detail, configured) && sameConsumers(record, known, config?.retention === 'interest')
    );
  });
}

function sameDetail({ snapshot, detail }: StreamRecord, known: ReportedStream, configured: number | null): boolean {
  if (detail === known) return true;
  if (detail.created !== known.created || !sameState(detail.state, known.state)) return false;
  if (!deepEqual(detail.mirror, known.mirror) || !sameSources(detail, known)) return false;
  const leads = claimsLeadership(snapshot.name, detail.group, configured);
  return (
    leads === claimsLeadership(snapshot.name, known.group, configured) &&
    (!leads || sameLeadersView(detail.group, known.group))
  );
}

/** The row of an interest stream depends on its consumers' filters too. */
function sameConsumers({ source, detail }: StreamRecord, known: StreamRecord, isInterest: boolean): boolean {
  if (source.kept === known.source.kept) return true;
  const now = source.kept.get(detail.name)?.consumers;
  const then = known.source.kept.get(detail.name)?.consumers;
  if (now === then) return true;
  if (now?.created !== then?.created || now?.value.length !== then?.value.length) return false;
  return (now?.value ?? []).every(({ name, config }, index) => {
    const before = then?.value[index];
    return name === before?.name && (!isInterest || deepEqual(config?.filterSubjects, before.config?.filterSubjects));
  });
}

function sameSources(a: ReportedStream, b: ReportedStream): boolean {
  return (a.sources.length === 0 && b.sources.length === 0) || deepEqual(a.sources, b.sources);
}

/** Only the leader's view counts: followers' rows are noise. */
function sameLeadersView(a: GroupFacts | null, b: GroupFacts | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.cluster === b.cluster &&
    a.leaderSince === b.leaderSince &&
    a.raftGroup === b.raftGroup &&
    a.desired === null &&
    b.desired === null &&
    a.replicas.length === b.replicas.length &&
    a.replicas.every((peer, index) => samePeer(peer, b.replicas[index]))
  );
}

function samePeer(a: PeerFacts, b: PeerFacts | undefined): boolean {
  return (
    b !== undefined &&
    a.name === b.name &&
    a.peer === b.peer &&
    a.lag === b.lag &&
    a.current === b.current &&
    a.pending === b.pending &&
    contactStatus(a).kind === contactStatus(b).kind
  );
}
