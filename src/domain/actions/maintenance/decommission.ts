import { domainName, type ServerName } from '#domain/base/ids.ts';
import type { MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService, isNotResponding } from '#domain/cluster/model/presence.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type {
  EvacuationCluster,
  EvacuationRow,
  EvacuationRun,
  Remains,
} from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { hasUnlocatedReplicas } from '#domain/actions/rules/server-loss.ts';
import { mayHoldUnloaded } from '#domain/actions/rules/unloaded-accounts.ts';
import { blockersOf } from './blockers.ts';
import {
  isPassed,
  lockLaterSteps,
  type ChecklistStep,
  type ChecklistStepState,
  type Decommission,
} from './checklist.ts';
import { isRemoved } from './removed.ts';
import { stopStep } from './steps.ts';

/**
 * The decommissioning steps, with progress derived from the cluster: no blockers, leaders moved, evacuated, not the
 * meta leader, stopped, removed, cluster healthy again.
 */
export function decommissionChecklist(
  cluster: EvacuationCluster,
  name: ServerName,
  run: EvacuationRun | null,
  leadersStepOf: (cluster: EvacuationCluster, server: ServerModel) => ChecklistStep,
): Decommission {
  const server = cluster.servers.find((one) => one.name === name);
  const domain = server?.domain ?? cluster.metas[0]?.domain ?? domainName('');
  const meta = cluster.metas.find((one) => one.domain === domain);
  const steps = lockLaterSteps(
    server
      ? stepsOf({ cluster, server, meta }, run, leadersStepOf(cluster, server))
      : stepsAfterRemoval(cluster, name, meta),
  );
  return {
    server: name,
    domain,
    known: server !== undefined,
    steps,
    ended: steps.every(isPassed),
  };
}

/** The step that moves all replicas off a server, and the health check that allows for those moves. */
export function evacuationSteps(
  cluster: EvacuationCluster,
  server: ServerModel,
  run: EvacuationRun | null,
): Readonly<Record<'ready' | 'replicas', ChecklistStep>> {
  const meta = cluster.metas.find(({ domain }) => domain === server.domain);
  const facts = { cluster, server, meta, ...evacuationOf(cluster, server, run) };
  return { ready: readyStep(facts), replicas: replicasStep(facts) };
}

function evacuationOf(cluster: EvacuationCluster, { name, domain }: ServerModel, run: EvacuationRun | null) {
  return evacuation(cluster, name, domain, run?.server === name && run.domain === domain ? run : null);
}

function stepsOf(
  { cluster, server, meta }: Pick<DecommissionFacts, 'cluster' | 'server' | 'meta'>,
  run: EvacuationRun | null,
  leaders: ChecklistStep,
): readonly ChecklistStep[] {
  const { name } = server;
  const facts = { cluster, server, meta, ...evacuationOf(cluster, server, run) };
  const steps: readonly ChecklistStep[] = [
    readyStep(facts),
    leaders,
    replicasStep(facts),
    { id: 'meta', state: metaState(server, meta) },
    stopStep(server),
    { id: 'remove', state: removeState(server, meta), quorum: meta?.quorum ?? null },
    healthyStep(cluster, name, meta),
  ];
  const isKnown = cluster.link === 'live' && server.presence.kind !== 'unknown';
  return isKnown ? steps : steps.map((step): ChecklistStep => ({ ...step, state: 'unknown' }));
}

/** The server is no longer mentioned and no longer a peer. How it was prepared cannot be seen any more. */
function stepsAfterRemoval(
  cluster: EvacuationCluster,
  name: ServerName,
  meta: MetaGroup | undefined,
): readonly ChecklistStep[] {
  const state: ChecklistStepState = cluster.link === 'live' && isRemoved(name, meta) ? 'done' : 'unknown';
  const earlier = state === 'done' ? 'skipped' : state;
  const presence = { kind: 'neverHeard' } as const;
  return [
    { id: 'ready', state: earlier, blockers: [] },
    { id: 'leaders', state: earlier, streams: 0, staying: 0, inaccessible: [], leadsMeta: false },
    { id: 'copies', state: earlier, remains: { kind: 'notKnown' }, moving: 0, staying: 0 },
    { id: 'meta', state: earlier },
    { id: 'stop', state, presence },
    { id: 'remove', state, quorum: meta?.quorum ?? null },
    healthyStep(cluster, name, meta),
  ];
}

interface DecommissionFacts {
  readonly cluster: EvacuationCluster;
  readonly server: ServerModel;
  readonly meta: MetaGroup | undefined;
  readonly rows: readonly EvacuationRow[];
  readonly remains: Remains;
}

/** Not checked once the server has been stopped or removed. */
function readyStep({ cluster, server, meta, rows }: DecommissionFacts): ChecklistStep {
  if (!isInService(server.presence) || isRemoved(server.name, meta))
    return { id: 'ready', state: 'skipped', blockers: [] };
  const moving = new Set(rows.filter(isMoving).map(({ stream }) => stream.key));
  const blockers = blockersOf(cluster, server.domain, { complete: false, moving });
  return { id: 'ready', state: blockers.length === 0 ? 'done' : 'blocked', blockers };
}

/** Uses the server's own report while it responds; otherwise its last report and those of the leaders. */
function replicasStep({ cluster, server, rows, remains }: DecommissionFacts): ChecklistStep {
  const moving = rows.filter(isMoving).length;
  const staying = rows.filter(({ phase }) => phase.kind === 'stays' || phase.kind === 'failed').length;
  const isOff = server.presence.kind !== 'answering';
  const left = rows.filter(({ phase }) => phase.kind !== 'gone').length;
  const isAnyLeft = left > 0;
  const hidden = isOff && !isAnyLeft && !wasEmpty(server) && isAnyHidden(cluster, server);
  return { id: 'copies', state: state(), remains, moving, staying };

  function state(): ChecklistStepState {
    if (hidden) return 'unknown';
    if (isOff) return isAnyLeft ? 'blocked' : 'done';
    if (remains.kind === 'notKnown') return 'unknown';
    if (remains.kind === 'nothing' || remains.replicas + remains.leads + remains.consumers + remains.filling === 0)
      return 'done';
    if (moving > 0) return 'busy';
    return staying > 0 && staying === left ? 'blocked' : 'open';
  }
}

function wasEmpty({ totals }: ServerModel): boolean {
  return totals !== null && totals.streams + totals.consumers === 0;
}

/** Whether a server that is down may hold streams that no server reports. */
function isAnyHidden({ streams, accounts }: EvacuationCluster, server: ServerModel): boolean {
  const { name, domain, totals } = server;
  return (
    mayHoldUnloaded({ accounts, streams }, { server: name, peer: peerIdOf(name) }, totals) ||
    accounts.some((account) => account.streams !== 'complete') ||
    streams.some((stream) => stream.domain === domain && hasUnlocatedReplicas(stream))
  );
}

function metaState({ name, presence }: ServerModel, meta: MetaGroup | undefined): ChecklistStepState {
  if (presence.kind !== 'answering' || meta === undefined) return 'skipped';
  if (meta.leadership.kind !== 'led') return 'busy';
  return meta.leadership.by === name ? 'open' : 'done';
}

/**
 * Not done while the server runs: a live server rejoins five minutes after its removal.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L294
 */
function removeState(server: ServerModel, meta: MetaGroup | undefined): ChecklistStepState {
  if (meta?.leadership.kind !== 'led') return 'blocked';
  return isRemoved(server.name, meta) && isNotResponding(server.presence) ? 'done' : 'open';
}

function healthyStep(cluster: EvacuationCluster, name: ServerName, meta: MetaGroup | undefined): ChecklistStep {
  if (cluster.link !== 'live') return { id: 'whole', state: 'unknown', blockers: [] };
  if (meta === undefined || !isRemoved(name, meta)) return { id: 'whole', state: 'open', blockers: [] };
  const blockers = blockersOf(cluster, meta.domain, { complete: true });
  return { id: 'whole', state: blockers.length === 0 ? 'done' : 'busy', blockers };
}

export function isMoving({ phase }: EvacuationRow): boolean {
  return phase.kind === 'moves' || phase.kind === 'fills';
}
