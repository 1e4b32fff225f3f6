import { ok, type Result } from '#lib/result.ts';
import { BrowserSessions } from './access/browser-sessions.ts';
import { Gate } from './access/gate.ts';
import { browserTokens } from './access/secrets.ts';
import { siteOf } from './access/site.ts';
import { waysForPeople } from './access/ways-in.ts';
import { openClusters } from './clusters/open-clusters.ts';
import type { StartFailure } from './failure.ts';
import { FrameTokens } from './frames/frame-tokens.ts';
import { frameWay } from './frames/frame-way.ts';
import { listen } from './http/listen.ts';
import { PageSockets } from './http/page-sockets.ts';
import { route } from './http/routes.ts';
import { AccessLog } from './log/access-log.ts';
import { openOidc } from './oidc/oidc-way.ts';
import type { ServiceSetup } from './read-setup.ts';
import type { Terminal } from './terminal.ts';
import { wallWay } from './walls/wall-way.ts';
import { Walls } from './walls/walls.ts';

export interface RunningService {
  /** Without a trailing slash. */
  readonly url: string;
  /** That it listens on, which behind a proxy is not that of `url`. */
  readonly port: number;
  readonly stateFolder: string;
  /** Reports an otherwise uncaught error. */
  readonly fault: (error: unknown) => void;
  /** Resolves if it cannot go on, and must be stopped. */
  readonly broken: Promise<StartFailure>;
  /** Closes the pages and saves the state. */
  readonly stop: () => Promise<void>;
}

/** Takes the state folder and the port, and signs in to the clusters. After a failure, nothing is left running. */
export async function startService(
  setup: ServiceSetup,
  terminal: Terminal,
): Promise<Result<RunningService, StartFailure>> {
  const opened = await openClusters(setup, terminal);
  if (!opened.ok) return opened;
  const { stateFolder, served: clusters, fault, broken } = opened.value;
  const walls = await Walls.open({ stateFolder, now: Date.now, warn: terminal.warn });
  const listening = await listen(setup.access, setup.port);
  if (!listening.ok) {
    await opened.value.close();
    return listening;
  }
  const { server, port } = listening.value;
  const site = siteOf(setup.access, port);
  const { url } = site;
  walls.provision(setup.wallCode, clusters[0].id);
  const frameTokens = new FrameTokens(Date.now);
  const log = new AccessLog(terminal, setup.access.proxies);
  const sessions = new BrowserSessions(site, browserTokens(stateFolder), log);
  const oidc = setup.access.oidc && openOidc(setup.access.oidc, site, sessions, terminal);
  const forPeople = waysForPeople(sessions, stateFolder, setup, terminal, oidc?.way ?? null);
  const gate = new Gate(site, [frameWay(frameTokens), wallWay(site, walls), ...forPeople], setup.metricsToken, log);
  const sockets = new PageSockets(gate, clusters);
  const routes = {
    pages: setup.pages,
    gate,
    sockets,
    clusters,
    walls,
    frameTokens,
    terminal,
    oidc: oidc?.flow ?? null,
  };
  server.on('upgrade', (request, connection, head) => void sockets.upgrade(request, connection, head).catch(fault));
  server.on('request', (request, response) => {
    route(routes, request, response).catch((error: unknown) => {
      if (!request.readableAborted) fault(error);
      response.destroy();
    });
  });

  const stop = async () => {
    sockets.close();
    server.close();
    server.closeAllConnections();
    await sessions.close();
    await walls.close();
    await opened.value.close();
  };
  const started = await opened.value.start(url);
  if (started.ok) return ok({ url, port, stateFolder, fault, broken, stop });
  await stop();
  return started;
}
