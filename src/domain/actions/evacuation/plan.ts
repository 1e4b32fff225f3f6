import { approximate } from '../../base/count';
import type { DomainName, ServerName } from '../../base/ids';
import { allAtLeast } from '../../base/version';
import type { ReplicaModel, StreamModel } from '../../cluster/model/cluster-model';
import { isChanging, isInSync, isSingleReplicaAtRisk, leaderOf } from '../preconditions/group';
import { durableMoveSince } from '../preconditions/min-versions';
import type {
  CatchUpProgress,
  Evacuation,
  EvacuationCluster,
  EvacuationPhase,
  EvacuationRow,
  EvacuationRun,
  WaitReason,
} from './evacuation';
import { ReplicaPlacer } from './replica-placer';
import { evacuationVerdict } from './verdict';

/** What an evacuation of a server is, or how far it is: one row for each stream with a copy there, or that had one when it began. */
export function evacuation(
  cluster: EvacuationCluster,
  server: ServerName,
  domain: DomainName,
  run: EvacuationRun | null,
): Evacuation {
  const began = new Set(run?.streams);
  const placer = new ReplicaPlacer(cluster.servers, server);
  const keepsMoved = allAtLeast(cluster.servers, durableMoveSince);
  const rows: EvacuationRow[] = [];
  for (const stream of cluster.streams) {
    if (stream.domain !== domain) continue;
    const replica = replicaOn(stream, server);
    if (replica) rows.push(rowHere(stream, server, run, { fit: placer, keepsMoved }));
    else if (began.has(stream.key)) rows.push({ stream, phase: phaseGone(stream), leads: false, candidates: [] });
  }
  return { rows, verdict: evacuationVerdict(cluster, server, rows) };
}

function replicaOn({ replicas }: StreamModel, server: ServerName): ReplicaModel | undefined {
  return replicas.find((replica) => replica.server === server);
}

function rowHere(
  stream: StreamModel,
  server: ServerName,
  run: EvacuationRun | null,
  { fit: placer, keepsMoved }: { readonly fit: ReplicaPlacer; readonly keepsMoved: boolean },
): EvacuationRow {
  const leads = leaderOf(stream) === server;
  const moving = isMovingOff(stream, server) || run?.sent.includes(stream.key) === true;
  if (moving) {
    const phase: EvacuationPhase = {
      kind: 'moves',
      desired: stream.group.desired,
      filling: catchUpProgressOf(stream, server),
    };
    return { stream, leads, candidates: [], phase };
  }
  // Where it is to go is in its row already.
  if (isChanging(stream)) return { stream, leads, candidates: [], phase: { kind: 'waits', why: 'changing' } };
  if (isSingleReplicaAtRisk(stream, keepsMoved))
    return { stream, leads, candidates: [], phase: { kind: 'stays', why: { kind: 'onlyCopyAtRisk' } } };
  const candidates = placer.place(stream);
  const failed = run?.failed.find(({ stream: key }) => key === stream.key);
  if (failed) return { stream, leads, candidates, phase: { kind: 'failed', outcome: failed.outcome } };
  if (candidates.length > 0) return { stream, leads, candidates, phase: { kind: 'waits', why: readinessOf(stream) } };
  if (stream.config === null) return { stream, leads, candidates, phase: { kind: 'waits', why: 'unread' } };
  return { stream, leads, candidates, phase: { kind: 'stays', why: placer.stay(stream) } };
}

/**
 * A change is under way that takes the copy off the server: announced (2.15), or seen by more copies than configured. What
 * other change that may be, older servers do not tell.
 */
export function isMovingOff(stream: StreamModel, server: ServerName): boolean {
  const { desired } = stream.group;
  if (!isChanging(stream)) return false;
  return desired === null || desired.replicas.length === 0 || !desired.replicas.includes(server);
}

/** Only what is well is touched (`turn`): one copy at a time is what a stream can spare. */
export function readinessOf(stream: StreamModel): WaitReason {
  if (stream.source !== 'reported' || stream.config === null) return 'unread';
  if (stream.group.leadership.kind !== 'led') return 'noLeader';
  const all = stream.configuredReplicas !== null && stream.replicas.length === stream.configuredReplicas;
  return all && stream.replicas.every(isCaughtUp) ? 'turn' : 'incomplete';
}

function phaseGone(stream: StreamModel): EvacuationPhase {
  const all = stream.configuredReplicas === null || stream.replicas.length >= stream.configuredReplicas;
  if (all && !isChanging(stream) && stream.replicas.every(isCaughtUp)) return { kind: 'gone' };
  return { kind: 'fills', filling: catchUpProgressOf(stream, null) };
}

/** On a busy stream a copy is always a little behind: less than a second of writes is no matter. */
function isCaughtUp(replica: ReplicaModel): boolean {
  return (
    isInSync(replica) ||
    (replica.presence.kind === 'answering' && replica.store.kind === 'behind' && replica.mark === 'ok')
  );
}

/** The copy that is furthest behind, beside the one that goes. */
function catchUpProgressOf(stream: StreamModel, without: ServerName | null): CatchUpProgress | null {
  let least: CatchUpProgress | null = null;
  for (const { server, store, role, state } of stream.replicas) {
    if (server === null || server === without || (store.kind !== 'behind' && role !== 'pending')) continue;
    const share = store.kind === 'behind' ? (store.catchUp?.share ?? shareOf(stream, state?.lastSeq ?? 0)) : null;
    const left = store.kind === 'behind' ? (store.catchUp?.left ?? null) : null;
    if (least === null || (share ?? 0) < (least.share ?? 0)) least = { server, share, left };
  }
  return least;
}

function shareOf({ state }: StreamModel, lastSeq: ReplicaModelSeq): number | null {
  if (state === null) return null;
  const first = approximate(state.firstSeq);
  const span = approximate(state.lastSeq) - first + 1;
  if (span <= 0) return null;
  return Math.min(1, Math.max(0, (approximate(lastSeq) - first + 1) / span));
}

type ReplicaModelSeq = NonNullable<ReplicaModel['state']>['lastSeq'];
