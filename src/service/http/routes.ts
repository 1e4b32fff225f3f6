import type { IncomingMessage, ServerResponse } from 'node:http';
import { may, type Operation } from '../../contract/contract';
import type { Admission } from '../access/admission';
import type { Gate } from '../access/gate';
import { holderKey } from '../access/holder';
import { forbidden } from '../access/refusals';
import { serveApi } from '../api/api-route';
import { apiPath } from '../api/endpoints';
import { filesPath } from '../files/addresses';
import { serveFileRequest } from '../files/file-requests';
import { frameTokensPath, serveFrameTokens, type TokensRouteDeps } from '../frames/tokens-route';
import { metricsType, renderMetrics } from '../metrics';
import type { ServedClusters } from '../served-cluster';
import type { Walls } from '../walls/walls';
import { serveWalls } from '../walls/walls-route';
import { serveOutsideClusters } from './cluster-paths';
import { securityHeaders } from './headers.mjs';
import type { PageSockets } from './page-sockets';
import { placeOf, type HttpCall } from './place';
import { refuse, send, sendJson } from './reply';
import { end } from './respond.mjs';
import { serveSession } from './session-route';
import { sendFile } from './static-files.mjs';

export interface RouteDeps extends TokensRouteDeps {
  /** The built pages. They hold no data, and are what tells a browser how to sign in, so anyone may load them. */
  readonly pages: ReadonlyMap<string, Buffer>;
  readonly gate: Gate;
  readonly sockets: PageSockets;
  readonly clusters: ServedClusters;
  readonly walls: Walls;
}

/** Handles every request that is not for a WebSocket. */
export async function route(deps: RouteDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const foreign = deps.gate.site.enter(request);
  const wsOrigins = deps.gate.site.socketOrigins(request);
  const place = placeOf(request, deps.clusters);
  const path = place.ok ? place.value.target.pathname : null;
  const frameOrigins = place.ok && foreign === null ? place.value.cluster.frameOrigins : [];
  for (const [name, value] of Object.entries(securityHeaders({ wsOrigins, frameOrigins }, path)))
    response.setHeader(name, value);
  // Not the state of the cluster: a supervisor would remove the console just when it is needed. Probes send any host.
  if (path === '/livez' || path === '/readyz') end(response, 200, 'ok');
  // So do scrapers, and a site that borrows this machine's address does not have the token.
  else if (path === '/metrics' && deps.gate.hasMetricsToken(request)) await sendMetrics(deps.clusters, response);
  else if (foreign !== null) refuse(response, foreign);
  else if (serveOutsideClusters(deps, request, response)) return;
  else if (place.ok) await serve(deps, { ...place.value, request, response });
  else refuse(response, place.error);
}

async function serve(deps: RouteDeps, call: HttpCall): Promise<void> {
  const { cluster, target, request, response } = call;
  const path = target.pathname;
  const isPost = request.method === 'POST';
  /** Serves those whose role lists the operation. */
  const guarded = async (operation: Operation, handle: (admission: Admission) => unknown) => {
    const admitted = await deps.gate.admit(request, call);
    if (!admitted.ok) refuse(response, admitted.error);
    else if (may(admitted.value.person, operation)) await handle(admitted.value);
    else end(response, 403, forbidden(admitted.value.person, operation));
  };

  if (path === '/session') await serveSession(deps.gate, deps.sockets, call);
  else if (path === '/metrics') await scrape(deps, call);
  else if (path === apiPath || path.startsWith(`${apiPath}/`)) await serveApi(deps.gate, call);
  else if (path === '/clusters') await guarded('listClusters', () => sendList(deps.clusters, response));
  else if (path === '/webhook')
    await guarded(isPost ? 'testWebhook' : 'webhookStatus', async ({ person }) => {
      if (isPost) await cluster.calls.testWebhook(person);
      sendJson(response, await cluster.calls.webhookStatus());
    });
  else if (path === '/walls' || path.startsWith('/walls/'))
    await guarded('manageWalls', ({ person }) => serveWalls(deps, call, person));
  else if (path === frameTokensPath || path.startsWith(`${frameTokensPath}/`))
    await guarded('issueFrameTokens', (issuer) => serveFrameTokens(deps, call, issuer));
  else if (path.startsWith(`/${filesPath}`))
    await guarded('transferFiles', ({ person }) =>
      serveFileRequest(cluster.calls, holderKey(person), target, request, response),
    );
  // The service applies the other settings itself. This one is public anyway, in a header.
  else if (path === '/config.json') sendJson(response, { embed: { origins: cluster.frameOrigins } });
  else sendFile(deps.pages, path, request, response);
}

async function scrape({ gate, clusters }: RouteDeps, call: HttpCall): Promise<void> {
  const { request, response } = call;
  const refusal = await gate.checkMetrics(request, call);
  if (refusal === null) await sendMetrics(clusters, response);
  else refuse(response.setHeader('WWW-Authenticate', 'Bearer'), refusal);
}

async function sendMetrics(clusters: ServedClusters, response: ServerResponse): Promise<void> {
  send(response, metricsType, renderMetrics(await Promise.all(clusters.map((cluster) => cluster.metrics()))));
}

function sendList(clusters: ServedClusters, response: ServerResponse): void {
  const list = clusters.map((cluster) => cluster.listed());
  sendJson(response, list);
}
