import { approximate } from '#domain/base/count.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { CopyRisks, isCopyRisk, moveOfOne, type StreamAtRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { isChanging, isInSync, leaderOf } from '#domain/actions/preconditions/group.ts';
import type {
  CatchUpProgress,
  Evacuation,
  EvacuationCluster,
  EvacuationPhase,
  EvacuationRow,
  EvacuationRun,
  WaitReason,
} from './evacuation.ts';
import { ReplicaPlacer } from './replica-placer.ts';
import { remainsOn } from './remains.ts';

/**
 * The plan or progress of a server's evacuation: one row per stream that has a replica there, or had one at the start.
 */
export function evacuation(
  cluster: EvacuationCluster,
  server: ServerName,
  domain: DomainName,
  run: EvacuationRun | null,
): Evacuation {
  const began = new Set(run?.streams);
  const placer = new ReplicaPlacer(cluster.servers);
  const risks = new CopyRisks(cluster.servers, cluster.accounts);
  const rows: EvacuationRow[] = [];
  for (const stream of cluster.streams) {
    if (stream.domain !== domain) continue;
    const replica = replicaOn(stream, server);
    if (replica) rows.push(rowHere(stream, server, run, { placer, risks }));
    else if (began.has(stream.key)) rows.push({ stream, phase: phaseGone(stream, run), leads: false, candidates: [] });
  }
  return { rows, remains: remainsOn(cluster, server, rows) };
}

/** The streams that stay on the server because moving them could lose messages. */
export function streamsAtRisk(rows: readonly EvacuationRow[]): readonly StreamAtRisk[] {
  return rows.flatMap(({ stream, phase }) =>
    phase.kind === 'stays' && isCopyRisk(phase.why.kind) ? [{ stream, risk: phase.why.kind }] : [],
  );
}

/** The streams that will get temporary settings while they move. */
export function streamsOnDetour(rows: readonly EvacuationRow[]): readonly StreamModel[] {
  return rows.flatMap(({ stream, detour }) => (detour ? [stream] : []));
}

function replicaOn({ replicas }: StreamModel, server: ServerName): ReplicaModel | undefined {
  return replicas.find((replica) => replica.server === server);
}

function rowHere(
  stream: StreamModel,
  server: ServerName,
  run: EvacuationRun | null,
  { placer, risks }: { readonly placer: ReplicaPlacer; readonly risks: CopyRisks },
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
  // The row already shows the target.
  if (isChanging(stream)) return { stream, leads, candidates: [], phase: { kind: 'waits', why: 'changing' } };
  const risk = risks.of(stream, moveOfOne(stream, server));
  if (risk !== null && placer.candidates(stream, server).length > 0)
    return { stream, leads, candidates: [], phase: { kind: 'stays', why: { kind: risk } } };
  const candidates = placer.place(stream, server);
  const failed = run?.failed.find(({ stream: key }) => key === stream.key);
  if (failed) return { stream, leads, candidates, phase: { kind: 'failed', outcome: failed.outcome } };
  if (candidates.length > 0) {
    const detour = risks.takesDetour(stream, moveOfOne(stream, server));
    return { stream, leads, candidates, phase: { kind: 'waits', why: readinessOf(stream) }, ...(detour && { detour }) };
  }
  if (stream.config === null) return { stream, leads, candidates, phase: { kind: 'waits', why: 'unread' } };
  return { stream, leads, candidates, phase: { kind: 'stays', why: placer.stay(stream, server) } };
}

/**
 * Whether a running change moves the replica off the server: announced (2.15), or inferred from more replicas than
 * configured. Older servers do not report what kind of change it is.
 */
export function isMovingOff(stream: StreamModel, server: ServerName): boolean {
  const { desired } = stream.group;
  if (!isChanging(stream)) return false;
  return desired === null || desired.replicas.length === 0 || !desired.replicas.includes(server);
}

/** Only healthy streams are moved (`turn`): a stream can spare one replica at a time. */
export function readinessOf(stream: StreamModel): WaitReason {
  if (stream.source !== 'reported' || stream.config === null) return 'unread';
  if (stream.group.leadership.kind !== 'led') return 'noLeader';
  const all = stream.configuredReplicas !== null && stream.replicas.length === stream.configuredReplicas;
  return all && stream.replicas.every(isCaughtUp) ? 'turn' : 'incomplete';
}

/** All its replicas exist and are in sync, and none is being moved. */
export function isFullyReplicated(stream: StreamModel): boolean {
  return stream.health !== 'reduced' && !isChanging(stream) && readinessOf(stream) === 'turn';
}

/** A move that the run still follows has yet to be compared, or to get its settings back. */
function phaseGone(stream: StreamModel, run: EvacuationRun | null): EvacuationPhase {
  const failed = run?.failed.find(({ stream: key }) => key === stream.key);
  if (failed && isAboutData(failed.outcome)) return { kind: 'failed', outcome: failed.outcome };
  const all = stream.configuredReplicas === null || stream.replicas.length >= stream.configuredReplicas;
  if (all && run?.sent.includes(stream.key) !== true && !isChanging(stream) && stream.replicas.every(isCaughtUp))
    return { kind: 'gone' };
  return { kind: 'fills', filling: catchUpProgressOf(stream, null) };
}

/** The replica has left the server, but the move must not be shown as done. */
function isAboutData(outcome: Outcome): boolean {
  return outcome.kind === 'notVerified' && ['dataMissing', 'dataUnread', 'settingsLeft'].includes(outcome.reason);
}

/** On a busy stream a replica always lags slightly; less than a second of writes is ignored. */
function isCaughtUp(replica: ReplicaModel): boolean {
  return (
    isInSync(replica) ||
    (replica.presence.kind === 'answering' && replica.store.kind === 'behind' && replica.mark === 'ok')
  );
}

/** The progress of the replica furthest behind, excluding the one being removed. */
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
