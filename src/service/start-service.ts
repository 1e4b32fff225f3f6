import { ok, type Result } from '../lib/result';
import { Gate } from './access/gate';
import { localSite } from './access/site';
import { waysForPeople } from './access/ways-in';
import { openClusters } from './clusters/open-clusters';
import type { StartFailure } from './failure';
import { listen } from './http/listen';
import { PageSockets } from './http/page-sockets';
import { route } from './http/routes';
import type { ServiceSetup } from './read-setup';
import type { Terminal } from './terminal';

export interface RunningService {
  /** Without a trailing slash. */
  readonly url: string;
  readonly stateFolder: string;
  /** Reports an otherwise uncaught error. */
  readonly fault: (error: unknown) => void;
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
  const { stateFolder, served: clusters, metrics, fault } = opened.value;
  const listening = await listen(setup.port);
  if (!listening.ok) {
    await opened.value.close();
    return listening;
  }
  const { server, port } = listening.value;
  const site = localSite(port);
  const { url } = site;
  const gate = new Gate(site, waysForPeople(site, stateFolder, setup), setup.metricsToken);
  const sockets = new PageSockets(gate, clusters);
  server.on('upgrade', (request, connection, head) => void sockets.upgrade(request, connection, head).catch(fault));
  server.on('request', (request, response) => {
    route({ pages: setup.pages, gate, sockets, clusters, metrics }, request, response).catch((error: unknown) => {
      if (!request.readableAborted) fault(error);
      response.destroy();
    });
  });

  const stop = async () => {
    sockets.close();
    server.close();
    server.closeAllConnections();
    await opened.value.close();
  };
  const started = await opened.value.start(url);
  if (started.ok) return ok({ url, stateFolder, fault, stop });
  await stop();
  return started;
}
