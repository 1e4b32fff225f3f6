import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { hasAnnouncedShutdown, isNotResponding } from '#domain/cluster/model/presence.ts';
import { naturalKey } from '#domain/cluster/placement/natural-key.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import type { ChecklistStep, RestartRow, RestartState } from './checklist.ts';

export interface RestartOrder {
  readonly servers: readonly RestartRow[];
  /** The server to restart now; `null` before the start and after the last one. */
  readonly current: ServerName | null;
}

/**
 * Restarts the servers of a domain one at a time, except those in `skipped`. `since` is the latest server start time
 * before the restart began, or `null` if it has not begun. Servers started after that count as restarted, so no
 * progress needs to be stored.
 */
export function restartOrder(
  cluster: EvacuationCluster,
  domain: DomainName,
  since: ServerMs | null,
  skipped: readonly ServerName[],
): RestartOrder {
  const servers = restartedServers(cluster, domain);
  const current = since === null ? null : currentOf(servers, since, skipped);
  return {
    servers: servers.map((server): RestartRow => ({
      server: server.name,
      version: server.version,
      state: stateOf(server, current, since, skipped),
    })),
    current: current?.name ?? null,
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

/** Never shown as done: once the server has restarted, it is no longer the current one. */
export function startStep(cluster: EvacuationCluster, current: ServerModel): ChecklistStep {
  const others = restartedServers(cluster, current.domain).flatMap((server): readonly ServerName[] =>
    server !== current && isDown(server) ? [server.name] : [],
  );
  return {
    id: 'start',
    state: isNotResponding(current.presence) ? 'open' : 'locked',
    presence: current.presence,
    others,
  };
}
