import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { maintenanceOf, serverInTurn } from '#domain/actions/maintenance/maintenance.ts';
import { restartOrder } from '#domain/actions/maintenance/rolling-restart.ts';
import { decideStop, type StopFacts } from '#domain/actions/maintenance/stop-decision.ts';
import { pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import { assetsOf, tagOf } from '#domain/actions/maintenance/stop-impact.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import { at } from './builders.ts';

/** What the engine decides about a server, by default without findings, runs or a grant. `null`: there is no such server. */
export function decisionOn(cluster: EvacuationCluster, name: string | null, facts: Partial<StopFacts> = {}) {
  const server = cluster.servers.find((one) => one.name === name);
  const plain: StopFacts = {
    ...{ cluster, consumers: [], marks: new Map(), now: at(0), isRead: true, areRoutesDenied: false },
    ...{ incidents: [], subjectsOf: ({ subjects }) => subjects, grant: null, otherRun: null, leaderRun: null },
    stalledRoutes: [],
    isReached: () => true,
  };
  return server ? decideStop({ ...plain, ...facts }, server) : null;
}

export const grantOfPage = (server: ServerName) => ({
  ...{ server, holder: pageHolder, process: '', person: null },
  ...{ since: at(0), until: at(60_000) },
});

/** The page of a rolling restart whose operator accepts all that stops. Of a server's turn, it lists the steps that the cluster decides. */
export function rollingRestart(
  cluster: EvacuationCluster,
  domain: DomainName,
  since: ServerMs | null,
  skipped: readonly ServerName[] = [],
) {
  const turn = { server: null, domain, since, skipped };
  const name = serverInTurn(cluster, turn);
  const decision = name && decisionOn(cluster, name, { grant: grantOfPage(name) });
  const prepared = decision && { server: decision.server, accepted: new Set(assetsOf(decision.stops).map(tagOf)) };
  const { steps, current } = maintenanceOf(
    { cluster, consumers: [], run: null, decision },
    { ...turn, mode: 'restart', prepared, passedOver: new Set(), verified: null, balance: 'done' },
  );
  const shown: readonly string[] = name === null ? ['whole'] : ['ready', 'leaders', 'stop', 'start'];
  return {
    ...restartOrder(cluster, domain, since, skipped),
    steps: steps.filter(({ id }) => shown.includes(id)),
    ended: current === null,
  };
}

export type RollingRestart = ReturnType<typeof rollingRestart>;
