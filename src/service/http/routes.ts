import type { IncomingMessage, ServerResponse } from 'node:http';
import { may, type Operation } from '#contract/contract.ts';
import { oidcPaths } from '#domain/session/access/sign-in.ts';
import { err } from '#lib/result.ts';
import type { Admission, HttpRefusal } from '#service/access/admission.ts';
import type { Gate } from '#service/access/gate.ts';
import { holderKey } from '#service/access/holder.ts';
import { forbidden } from '#service/access/refusals.ts';
import { serveApi } from '#service/api/api-route.ts';
import { apiPath } from '#service/api/endpoints.ts';
import { filesPath } from '#service/files/addresses.ts';
import { serveFileRequest } from '#service/files/file-requests.ts';
import { frameTokensPath, serveFrameTokens, type TokensRouteDeps } from '#service/frames/tokens-route.ts';
import { metricsType, renderMetrics } from '#service/metrics/metrics.ts';
import type { OidcFlow } from '#service/oidc/oidc-flow.ts';
import type { ServedCluster, ServedClusters } from '#service/served-cluster.ts';
import type { Walls } from '#service/walls/walls.ts';
import { serveWalls } from '#service/walls/walls-route.ts';
import { serveOutsideClusters } from './cluster-paths.ts';
import { securityHeaders } from './headers.ts';
import type { PageSockets } from './page-sockets.ts';
import { placeOf, type HttpCall } from './place.ts';
import { end, redirect, refuse, send, sendJson } from './reply.ts';
import { serveSession } from './session-route.ts';
import { sendFile } from './static-files.ts';

export interface RouteDeps extends TokensRouteDeps {
  /** The built pages. They hold no data, and are what tells a browser how to sign in, so anyone may load them. */
  readonly pages: ReadonlyMap<string, Buffer>;
  readonly gate: Gate;
  readonly sockets: PageSockets;
  readonly clusters: ServedClusters;
  readonly walls: Walls;
  readonly oidc: OidcFlow | null;
}

const noMetricsToken: HttpRefusal = {
  status: 401,
  text: 'Send the token of --metrics-token-file or of --auth-tokens as "Authorization: Bearer TOKEN".',
};

/** Handles every request that is not for a WebSocket. */
export async function route(deps: RouteDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const foreign = deps.gate.site.enter(request);
  const wsOrigins = deps.gate.site.socketOrigins(request);
  const place = placeOf(request, deps.clusters);
  const path = place.ok ? place.value.target.pathname : null;
  if (foreign !== null) deps.gate.log.decided(request, err(foreign));
  response.once('finish', () => deps.gate.log.responded(request, response.statusCode, place.ok ? place.value : null));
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

  if (path === '/session') await serveSession(deps, call);
  else if (deps.oidc && (path === oidcPaths.start || path === oidcPaths.callback)) await serveOidc(deps.oidc, call);
  else if (path === '/metrics') await scrape(deps, call);
  else if (path === apiPath || path.startsWith(`${apiPath}/`)) await serveApi(deps.gate, call);
  else if (path === '/clusters') await guarded('listClusters', () => sendList(deps, call));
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
    await guarded('transferFiles', ({ person }) => {
      if (target.searchParams.has('check')) response.setHeader('Set-Cookie', deps.gate.site.cookiesForLink(request));
      return serveFileRequest(cluster.calls, holderKey(person), target, request, response);
    });
  // The service applies the other settings itself. This one is public anyway, in a header.
  else if (path === '/config.json') sendJson(response, { embed: { origins: cluster.frameOrigins } });
  else sendFile(deps.pages, path, request, response);
}

async function serveOidc(flow: OidcFlow, call: HttpCall): Promise<void> {
  const step = await (call.target.pathname === oidcPaths.start ? flow.start(call) : flow.finish(call));
  if (step.ok) redirect(call.response, step.value);
  else refuse(call.response, step.error);
}

async function scrape({ gate, clusters }: RouteDeps, call: HttpCall): Promise<void> {
  const own = await gate.clustersOf(call, clusters, 'metrics');
  if (own.length > 0) await sendMetrics(own, call.response);
  else refuse(call.response.setHeader('WWW-Authenticate', 'Bearer'), noMetricsToken);
}

async function sendMetrics(clusters: readonly ServedCluster[], response: ServerResponse): Promise<void> {
  send(response, metricsType, renderMetrics(await Promise.all(clusters.map((cluster) => cluster.metrics()))));
}

async function sendList({ gate, clusters }: RouteDeps, call: HttpCall): Promise<void> {
  const list = (await gate.clustersOf(call, clusters, 'listClusters')).map((cluster) => cluster.listed());
  sendJson(call.response, list);
}
