import type { DomainName, ServerName } from '../../base/ids';
import type { ServerMs } from '../../base/time';
import type { ServerModel } from '../../cluster/model/cluster-model';
import { hasAnnouncedShutdown, isInService, isNotResponding } from '../../cluster/model/presence';
import { naturalKey } from '../../cluster/placement/natural-key';
import type { EvacuationCluster } from '../evacuation/evacuation';
import { blockersOf } from './blockers';
import {
  lockLaterSteps,
  type Blocker,
  type ChecklistStep,
  type ChecklistStepState,
  type RestartRow,
  type RestartState,
  type RollingRestart,
} from './checklist';
import { selfReportedHealthOf, unhealthyAmong } from './self-reported-health';
import { leadersStep, stopStep, type IsAccountReachable, type StepWithId } from './steps';

/**
 * Restarts the servers of a domain one at a time, except those in `skipped`. `since` is the latest server start time
 * before the restart began, or `null` if it has not begun. Servers started after that count as restarted, so no
 * progress needs to be stored.
 */
export function rollingRestart(
  cluster: EvacuationCluster,
  domain: DomainName,
  since: ServerMs | null,
  isReached: IsAccountReachable,
  skipped: readonly ServerName[] = [],
): RollingRestart {
  const servers = restartedServers(cluster, domain);
  const current = since === null ? null : currentOf(servers, since, skipped);
  const steps = lockLaterSteps(restartSteps(cluster, domain, current, isReached));
  const allDone = steps.every(({ state }) => state === 'done');
  return {
    servers: servers.map((server): RestartRow => ({
      server: server.name,
      version: server.version,
      state: stateOf(server, current, since, skipped),
    })),
    current: current?.name ?? null,
    steps,
    ended: since !== null && current === null && allDone,
  };
}

/** The `since` for a restart that begins now. Uses the servers' clocks, not the browser's. */
export function newestStart(cluster: EvacuationCluster, domain: DomainName): ServerMs | null {
  return restartedServers(cluster, domain).reduce<ServerMs | null>(
    (newest, { started }) => (started !== null && (newest === null || started > newest) ? started : newest),
    null,
  );
}

/** The meta leader goes last, to avoid repeated elections. */
function restartedServers({ servers }: EvacuationCluster, domain: DomainName): readonly ServerModel[] {
  const keys = new Map(servers.map((server) => [server, naturalKey(`${server.cluster ?? ''}\n${server.name}`)]));
  const isLast = ({ metaRole }: ServerModel) => Number(metaRole === 'leader');
  return servers
    .filter((server) => server.domain === domain && (server.started !== null || isDown(server)))
    .sort((a, b) => isLast(a) - isLast(b) || ((keys.get(a) ?? '') < (keys.get(b) ?? '') ? -1 : 1));
}

/** A server that is already down or in lame duck mode goes first, even if it is skipped: two must never be down at once. */
function currentOf(
  servers: readonly ServerModel[],
  since: ServerMs,
  skipped: readonly ServerName[],
): ServerModel | null {
  const off = servers.find(isDown);
  return off ?? servers.find((server) => !skipped.includes(server.name) && !hasRestarted(server, since)) ?? null;
}

/** Not responding, never seen by this page, or in lame duck mode. Its turn ends when it has restarted. */
export function isDown({ presence }: ServerModel): boolean {
  return isNotResponding(presence) || hasAnnouncedShutdown(presence);
}

export function hasRestarted({ started }: ServerModel, since: ServerMs): boolean {
  return started !== null && started > since;
}

function stateOf(
  server: ServerModel,
  current: ServerModel | null,
  since: ServerMs | null,
  skipped: readonly ServerName[],
): RestartState {
  if (isNotResponding(server.presence)) return 'down';
  if (server === current) return 'current';
  if (skipped.includes(server.name)) return 'skipped';
  return since !== null && hasRestarted(server, since) ? 'restarted' : 'waiting';
}

/** The steps until `current` is back, none of them locked yet. Without a server, only the health check. */
export function restartSteps(
  cluster: EvacuationCluster,
  domain: DomainName,
  current: ServerModel | null,
  isReached: IsAccountReachable,
): readonly ChecklistStep[] {
  if (current === null) return [healthyStep(cluster, domain, null)];
  return [
    healthyStep(cluster, domain, current),
    leadersStep(cluster, current, isReached),
    stopStep(current),
    startStep(current, restartedServers(cluster, domain)),
  ];
}

/** Blockers that do not clear by themselves, or only when a server is started again. */
const persistentBlockers: readonly Blocker['kind'][] = ['silent', 'leaving', 'ghosts', 'stopped'];

/** Before the next server stops, all servers must be up and all replicas in sync. */
export function healthyStep(
  cluster: EvacuationCluster,
  domain: DomainName,
  current: ServerModel | null,
): StepWithId<'whole'> {
  if (cluster.link !== 'live') return { id: 'whole', state: 'unknown', blockers: [] };
  if (current !== null && isDown(current)) return { id: 'whole', state: 'skipped', blockers: [] };
  // Ignore the health of the server being restarted: the restart may fix it.
  const staying = cluster.servers.filter(
    (server) => server.domain === domain && server.name !== current?.name && isInService(server.presence),
  );
  const blockers = [...blockersOf(cluster, domain, { complete: true }), ...unhealthyAmong(staying)];
  const isBroken = blockers.some(({ kind }) => persistentBlockers.includes(kind));
  const state: ChecklistStepState = blockers.length === 0 ? 'done' : isBroken ? 'blocked' : 'busy';
  return { id: 'whole', state, blockers, selfReported: selfReportedHealthOf(staying) };
}

/** Never shown as done: once the server has restarted, it is no longer the current one. */
function startStep(current: ServerModel, servers: readonly ServerModel[]): ChecklistStep {
  const others = servers.flatMap((server): readonly ServerName[] =>
    server !== current && isDown(server) ? [server.name] : [],
  );
  return {
    id: 'start',
    state: isNotResponding(current.presence) ? 'open' : 'locked',
    presence: current.presence,
    others,
  };
}
