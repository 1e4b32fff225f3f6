import { domainName, type ServerName } from '../../base/ids';
import type { MetaGroup, ServerModel } from '../../cluster/model/cluster-model';
import { isConfirmedDown, isInService } from '../../cluster/model/presence';
import { peerIdOf } from '../../cluster/raft/peer-id';
import type { EvacuationCluster, EvacuationRow, EvacuationRun, EvacuationVerdict } from '../evacuation/evacuation';
import { evacuation } from '../evacuation/plan';
import { hasUnlocatedReplicas } from '../rules/server-loss';
import { mayHoldUnloaded } from '../rules/unloaded-accounts';
import { blockersOf } from './blockers';
import { lockLaterSteps, type ChecklistStep, type ChecklistStepState, type Decommission } from './checklist';
import { leadersStep, stopStep, type IsAccountReachable } from './steps';

/**
 * The order in which a server is taken out for good, and how far it is by what the cluster shows: nothing broken, its
 * leaders away, empty, not leading the meta group, stopped, removed, all whole again.
 */
export function decommissionChecklist(
  cluster: EvacuationCluster,
  name: ServerName,
  run: EvacuationRun | null,
  isReached: IsAccountReachable,
): Decommission {
  const server = cluster.servers.find((one) => one.name === name);
  const domain = server?.domain ?? cluster.metas[0]?.domain ?? domainName('');
  const meta = cluster.metas.find((one) => one.domain === domain);
  const steps = lockLaterSteps(
    server ? stepsOf({ cluster, server, meta }, run, isReached) : stepsAfterRemoval(cluster, name, meta),
  );
  return {
    server: name,
    domain,
    known: server !== undefined,
    steps,
    ended: steps.every(({ state }) => state === 'done'),
  };
}

function stepsOf(
  { cluster, server, meta }: Pick<DecommissionFacts, 'cluster' | 'server' | 'meta'>,
  run: EvacuationRun | null,
  isReached: IsAccountReachable,
): readonly ChecklistStep[] {
  const { name, domain } = server;
  const own = run?.server === name && run.domain === domain ? run : null;
  const facts = { cluster, server, meta, ...evacuation(cluster, name, domain, own) };
  const steps: readonly ChecklistStep[] = [
    readyStep(facts),
    leadersStep(cluster, server, isReached),
    replicasStep(facts),
    { id: 'meta', state: metaState(server, meta) },
    stopStep(cluster, server),
    { id: 'remove', state: removeState(server, meta), quorum: meta?.quorum ?? null },
    healthyStep(cluster, name, meta),
  ];
  const isKnown = cluster.link === 'live' && server.presence.kind !== 'unknown';
  return isKnown ? steps : steps.map((step): ChecklistStep => ({ ...step, state: 'unknown' }));
}

/** Nobody speaks of the server any more, and it is no member: what that would have taken lies behind. */
function stepsAfterRemoval(
  cluster: EvacuationCluster,
  name: ServerName,
  meta: MetaGroup | undefined,
): readonly ChecklistStep[] {
  const state: ChecklistStepState = cluster.link === 'live' && isRemoved(name, meta) ? 'done' : 'unknown';
  const presence = { kind: 'neverHeard' } as const;
  return [
    { id: 'ready', state, hindrances: [] },
    { id: 'leaders', state, streams: 0, staying: 0, leadsMeta: false },
    { id: 'copies', state, verdict: { kind: 'notKnown' }, moving: 0, staying: 0 },
    { id: 'meta', state },
    { id: 'stop', state, presence, unreachable: [], stopping: [] },
    { id: 'remove', state, quorum: meta?.quorum ?? null },
    healthyStep(cluster, name, meta),
  ];
}

interface DecommissionFacts {
  readonly cluster: EvacuationCluster;
  readonly server: ServerModel;
  readonly meta: MetaGroup | undefined;
  readonly rows: readonly EvacuationRow[];
  readonly verdict: EvacuationVerdict;
}

/** Once it has been stopped or removed it lies behind. */
function readyStep({ cluster, server, meta, rows }: DecommissionFacts): ChecklistStep {
  if (!isInService(server.presence) || isRemoved(server.name, meta))
    return { id: 'ready', state: 'done', hindrances: [] };
  const moving = new Set(rows.filter(isMoving).map(({ stream }) => stream.key));
  const blockers = blockersOf(cluster, server.domain, { complete: false, moving });
  return { id: 'ready', state: blockers.length === 0 ? 'done' : 'blocked', hindrances: blockers };
}

/** By its own word while it answers; of one that is off, by the last it said and by what the leaders say. */
function replicasStep({ cluster, server, rows, verdict }: DecommissionFacts): ChecklistStep {
  const moving = rows.filter(isMoving).length;
  const staying = rows.filter(({ phase }) => phase.kind === 'stays' || phase.kind === 'failed').length;
  const isOff = server.presence.kind !== 'answering';
  const isAnyLeft = rows.some(({ phase }) => phase.kind !== 'gone');
  const hidden = isOff && !isAnyLeft && !wasEmpty(server) && isAnyHidden(cluster, server);
  return { id: 'copies', state: state(), verdict, moving, staying, ...(hidden ? { hidden } : {}) };

  function state(): ChecklistStepState {
    if (hidden) return 'unknown';
    if (isOff) return isAnyLeft ? 'blocked' : 'done';
    if (verdict.kind === 'notKnown') return 'unknown';
    if (verdict.kind === 'safe' || verdict.replicas + verdict.leads + verdict.consumers + verdict.filling === 0)
      return 'done';
    if (moving > 0) return 'busy';
    return staying > 0 && staying === rows.length ? 'blocked' : 'open';
  }
}

function wasEmpty({ totals }: ServerModel): boolean {
  return totals !== null && totals.streams + totals.consumers === 0;
}

/** May a server that is off hold streams that nobody reports? */
function isAnyHidden({ streams, accounts }: EvacuationCluster, server: ServerModel): boolean {
  const { name, domain, totals } = server;
  return (
    mayHoldUnloaded({ accounts, streams }, { server: name, peer: peerIdOf(name) }, totals) ||
    accounts.some((account) => account.streams !== 'complete') ||
    streams.some((stream) => stream.domain === domain && hasUnlocatedReplicas(stream))
  );
}

function metaState({ name, presence }: ServerModel, meta: MetaGroup | undefined): ChecklistStepState {
  if (presence.kind !== 'answering') return 'done';
  if (meta?.leadership.kind !== 'led') return 'busy';
  return meta.leadership.by === name ? 'open' : 'done';
}

/** Not while the server runs: one that is removed alive is taken back after five minutes. */
function removeState(server: ServerModel, meta: MetaGroup | undefined): ChecklistStepState {
  if (meta?.leadership.kind !== 'led') return 'blocked';
  return isRemoved(server.name, meta) && isConfirmedDown(server.presence) ? 'done' : 'open';
}

function healthyStep(cluster: EvacuationCluster, name: ServerName, meta: MetaGroup | undefined): ChecklistStep {
  if (cluster.link !== 'live') return { id: 'whole', state: 'unknown', hindrances: [] };
  if (meta === undefined || !isRemoved(name, meta)) return { id: 'whole', state: 'open', hindrances: [] };
  const blockers = blockersOf(cluster, meta.domain, { complete: true });
  return { id: 'whole', state: blockers.length === 0 ? 'done' : 'busy', hindrances: blockers };
}

function isMoving({ phase }: EvacuationRow): boolean {
  return phase.kind === 'moves' || phase.kind === 'fills';
}

/** No member any more, by the word of the one that leads, which may know its id alone. */
function isRemoved(name: ServerName, meta: MetaGroup | undefined): boolean {
  return (
    meta?.leadership.kind === 'led' &&
    !meta.peers.some(({ server, peer }) => server === name || peer === peerIdOf(name))
  );
}
