import type { DomainName, ServerName } from '../../base/ids';
import type { ServerMs } from '../../base/time';
import type { ServerModel } from '../../cluster/model/cluster-model';
import { hasAnnouncedShutdown, isConfirmedDown, isInService } from '../../cluster/model/presence';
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
import { leadersStep, stopStep, type IsAccountReachable } from './steps';

/**
 * A restart of all servers of a domain, one after the other. Those that have started since count as restarted: nothing else
 * has to be remembered. `since`: when the newest of them had started before it began; `null`: not begun.
 */
export function rollingRestart(
  cluster: EvacuationCluster,
  domain: DomainName,
  since: ServerMs | null,
  isReached: IsAccountReachable,
): RollingRestart {
  const servers = restartedServers(cluster, domain);
  const current = since === null ? null : currentOf(servers, since);
  const steps = lockLaterSteps(stepsOf(cluster, domain, current, servers, isReached));
  const allDone = steps.every(({ state }) => state === 'done');
  return {
    servers: servers.map((server): RestartRow => ({
      server: server.name,
      version: server.version,
      state: stateOf(server, current, since),
    })),
    current: current?.name ?? null,
    steps,
    ended: since !== null && current === null && allDone,
  };
}

/** What a restart that begins now is counted from: by the clocks of the servers themselves, whatever this browser's says. */
export function newestStart(cluster: EvacuationCluster, domain: DomainName): ServerMs | null {
  return restartedServers(cluster, domain).reduce<ServerMs | null>(
    (newest, { started }) => (started !== null && (newest === null || started > newest) ? started : newest),
    null,
  );
}

/** The leader of the meta group goes last: it would be elected anew for each server that it outlives. */
function restartedServers({ servers }: EvacuationCluster, domain: DomainName): readonly ServerModel[] {
  const keys = new Map(servers.map((server) => [server, naturalKey(`${server.cluster ?? ''}\n${server.name}`)]));
  const isLast = ({ metaRole }: ServerModel) => Number(metaRole === 'leader');
  return servers
    .filter((server) => server.domain === domain && (server.started !== null || isDown(server)))
    .sort((a, b) => isLast(a) - isLast(b) || ((keys.get(a) ?? '') < (keys.get(b) ?? '') ? -1 : 1));
}

/** One that is off already, or leaves, comes first, whichever it is: two at once is what must not happen. */
function currentOf(servers: readonly ServerModel[], since: ServerMs): ServerModel | null {
  const off = servers.find(isDown);
  return off ?? servers.find((server) => !hasRestarted(server, since)) ?? null;
}

/** Silent, as is one that a page has never heard, or in lame duck mode: its turn ends with its next run. */
function isDown({ presence }: ServerModel): boolean {
  return isConfirmedDown(presence) || hasAnnouncedShutdown(presence);
}

function hasRestarted({ started }: ServerModel, since: ServerMs): boolean {
  return started !== null && started > since;
}

function stateOf(server: ServerModel, current: ServerModel | null, since: ServerMs | null): RestartState {
  if (isConfirmedDown(server.presence)) return 'down';
  if (server === current) return 'current';
  return since !== null && hasRestarted(server, since) ? 'restarted' : 'waiting';
}

function stepsOf(
  cluster: EvacuationCluster,
  domain: DomainName,
  current: ServerModel | null,
  servers: readonly ServerModel[],
  isReached: IsAccountReachable,
): readonly ChecklistStep[] {
  if (current === null) return [healthyStep(cluster, domain, null)];
  return [
    healthyStep(cluster, domain, current),
    leadersStep(cluster, current, isReached),
    stopStep(cluster, current),
    startStep(current, servers),
  ];
}

/** What does not pass by itself, or only once somebody has started a server again. */
const persistentBlockers: readonly Blocker['kind'][] = ['silent', 'leaving', 'ghosts', 'stopped'];

/** Before the next server goes all of them are there, and everything is complete. */
function healthyStep(cluster: EvacuationCluster, domain: DomainName, current: ServerModel | null): ChecklistStep {
  if (cluster.link !== 'live') return { id: 'whole', state: 'unknown', hindrances: [] };
  if (current !== null && isDown(current)) return { id: 'whole', state: 'done', hindrances: [] };
  // Of the one that goes it does not matter: its next run may be the cure.
  const staying = cluster.servers.filter(
    (server) => server.domain === domain && server.name !== current?.name && isInService(server.presence),
  );
  const blockers = [...blockersOf(cluster, domain, { complete: true }), ...unhealthyAmong(staying)];
  const isBroken = blockers.some(({ kind }) => persistentBlockers.includes(kind));
  const state: ChecklistStepState = blockers.length === 0 ? 'done' : isBroken ? 'blocked' : 'busy';
  return { id: 'whole', state, hindrances: blockers, selfReported: selfReportedHealthOf(staying) };
}

/** Done with its next run, which makes it no longer the one whose turn it is. */
function startStep(current: ServerModel, servers: readonly ServerModel[]): ChecklistStep {
  const others = servers.flatMap((server): readonly ServerName[] =>
    server !== current && isDown(server) ? [server.name] : [],
  );
  return {
    id: 'start',
    state: isConfirmedDown(current.presence) ? 'open' : 'locked',
    presence: current.presence,
    others,
  };
}
