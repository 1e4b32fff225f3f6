import type { DomainName, StreamKey } from '#domain/base/ids.ts';
import type { MetaGroup, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService, isNotResponding } from '#domain/cluster/model/presence.ts';
import { isChanging } from '#domain/actions/preconditions/group.ts';
import type { Evacuation, EvacuationAlarm, EvacuationCluster, EvacuationRun } from './evacuation.ts';

/** Streams whose peers may change at the same time. */
export const maxConcurrentMoves = 2;
/** A leader that steps down may be re-elected, but more often than this is no coincidence. */
const maxStepDowns = 3;

export type EvacuationStep =
  | { readonly kind: 'move'; readonly streams: readonly StreamKey[] }
  /** One request for the whole server. */
  | { readonly kind: 'moveAll' }
  | { readonly kind: 'stepDown' }
  | { readonly kind: 'wait' }
  /** Start nothing more, and stop for good if the alarm persists: most effects of one slow poll clear with the next. */
  | { readonly kind: 'stop'; readonly alarm: EvacuationAlarm }
  | { readonly kind: 'end' };

/** Decides the next step. Depends only on the model and on what has been started, so a pause does not change it. */
export function nextStep(cluster: EvacuationCluster, { rows }: Evacuation, run: EvacuationRun): EvacuationStep {
  // Before any alarm, because the server may be stopped as soon as it is empty.
  if (rows.every(({ phase }) => phase.kind === 'gone') && isLedByAnother(cluster, run)) return { kind: 'end' };
  const moving = rows
    .filter(({ phase }) => phase.kind === 'moves' || phase.kind === 'fills')
    .map(({ stream }) => stream);
  const alarm = alarmIn(cluster, run.domain, new Set(moving.map(({ key }) => key)));
  if (alarm !== null) return { kind: 'stop', alarm };
  if (isUnstable(cluster, run.domain)) return { kind: 'wait' };
  const others = cluster.streams.filter((one) => one.domain === run.domain && isChanging(one) && !moving.includes(one));
  const busy = moving.length + others.length;
  if (cluster.servers.find(({ name }) => name === run.server)?.metaRole === 'leader') {
    if (busy > 0) return { kind: 'wait' };
    return run.stepDowns < maxStepDowns ? { kind: 'stepDown' } : { kind: 'stop', alarm: { kind: 'leadsMetaStill' } };
  }
  const waiting = rows.filter(({ phase }) => phase.kind === 'waits');
  const ready = waiting.filter(({ phase }) => phase.kind === 'waits' && phase.why === 'turn');
  const canAll = rows.every(({ phase, detour }) => (phase.kind === 'waits' && !detour) || phase.kind === 'gone');
  if (run.pace === 'allAtOnce' && !run.askedAll && canAll && waiting.length > 0)
    return busy === 0 && ready.length === waiting.length ? { kind: 'moveAll' } : { kind: 'wait' };
  const free = maxConcurrentMoves - busy;
  if (ready.length > 0 && free > 0)
    return { kind: 'move', streams: ready.slice(0, free).map(({ stream }) => stream.key) };
  return moving.length + waiting.length > 0 ? { kind: 'wait' } : { kind: 'end' };
}

/**
 * Finds a condition that forbids all peer changes. `moving`: streams in the middle of a move, whose apparent problems
 * are ignored.
 */
export function alarmIn(
  cluster: EvacuationCluster,
  domain: DomainName,
  moving: ReadonlySet<StreamKey>,
): EvacuationAlarm | null {
  if (cluster.link !== 'live') return { kind: 'linkNotLive' };
  const meta = metaOf(cluster, domain);
  const notResponding = meta && metaServersOf(cluster, meta).find(({ presence }) => isNotResponding(presence));
  if (notResponding) return { kind: 'serverSilent', server: notResponding.name };
  if (meta?.peers.some(({ server }) => server === null)) return { kind: 'memberUnknown' };
  if (!meta || meta.leadership.kind === 'noQuorum') return { kind: 'noMetaLeader' };
  const { have, need, of } = meta.quorum;
  if (of > 2 && have !== null && have <= need) return { kind: 'noSpareVote' };
  const stopped = cluster.streams.find(
    (stream) => stream.domain === domain && isStopped(stream) && !moving.has(stream.key),
  );
  return stopped ? { kind: 'streamStopped', stream: stopped.key } : null;
}

/** Start nothing for now: an election is running, or a server is unknown or in lame duck mode. */
function isUnstable(cluster: EvacuationCluster, domain: DomainName): boolean {
  const meta = metaOf(cluster, domain);
  if (meta?.leadership.kind !== 'led') return true;
  return metaServersOf(cluster, meta).some(({ presence }) => !isInService(presence));
}

function isLedByAnother(cluster: EvacuationCluster, { server, domain }: EvacuationRun): boolean {
  const leadership = metaOf(cluster, domain)?.leadership;
  return cluster.link === 'live' && leadership?.kind === 'led' && leadership.by !== server;
}

function metaOf({ metas }: EvacuationCluster, domain: DomainName): MetaGroup | undefined {
  return metas.find((meta) => meta.domain === domain);
}

/** Matches by name: without a leader, no server has a meta role. */
function metaServersOf({ servers }: EvacuationCluster, { peers }: MetaGroup): readonly ServerModel[] {
  const names = new Set(peers.map(({ server }) => server));
  return servers.filter(({ name }) => names.has(name));
}

function isStopped({ health }: StreamModel): boolean {
  return health === 'noQuorum' || health === 'leaderless' || health === 'unreachable';
}
