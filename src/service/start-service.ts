import { join } from 'node:path';
import { createCommands } from '../commands/create-commands';
import type { ConnectProblem } from '../domain/session/access/errors';
import type { EngineDeps } from '../engine/deps';
import { systemClock } from '../engine/system-clock';
import { err, ok, type Result } from '../lib/result';
import { Gate } from './access/gate';
import { ClusterSession } from './cluster-session';
import type { StartFailure } from './failure';
import { AwaitedRanges } from './files/awaited-ranges';
import { Downloads } from './files/downloads';
import { listen } from './http/listen';
import { PageSockets } from './http/page-sockets';
import { route } from './http/routes';
import { knownServers } from './known-servers';
import { renderMetrics } from './metrics';
import { explainProblem } from './nats/explain-problem';
import { serviceTransport } from './nats/service-transport';
import type { ServiceSetup } from './read-setup';
import { fileHistoryStore } from './state/history-store';
import { safeName } from './state/safe-name';
import { openStateFolder } from './state/state-folder';
import type { Terminal } from './terminal';
import { readWebhookState, Webhook } from './webhook/webhook';

export interface RunningService {
  /** Without a trailing slash. */
  readonly url: string;
  readonly stateFolder: string;
  /** Reports an otherwise uncaught error. */
  readonly fault: (error: unknown) => void;
  /** Closes the pages and saves the state. */
  readonly stop: () => Promise<void>;
}

/** Problems that an outage causes. */
const outageProblems: readonly ConnectProblem['code'][] = ['unreachable', 'noReply', 'connectionLimit', 'unknown'];

/** Takes the state folder and the port, and signs in to the cluster. After a failure, nothing is left running. */
export async function startService(
  setup: ServiceSetup,
  terminal: Terminal,
): Promise<Result<RunningService, StartFailure>> {
  const { build, target, accounts, settings, pages } = setup;
  const opened = await openStateFolder(setup.stateFolder, terminal.warn);
  if (!opened.ok) return opened;
  const state = opened.value;
  const servers = await knownServers(state.path, target.signIn.urls, terminal.warn);
  const clock = systemClock();
  const downloads = await Downloads.open({ folder: join(state.path, 'downloads'), clock, warn: terminal.warn });
  const owed = await readWebhookState(state.path, terminal.warn);
  const listening = await listen(setup.port);
  if (!listening.ok) {
    await state.close();
    return listening;
  }
  const { server, port } = listening.value;
  const history = fileHistoryStore(state.path, terminal.warn);
  const engine: EngineDeps = {
    ...state.stores,
    entry: 'full',
    build,
    clock,
    connectTransport: serviceTransport(target, accounts, servers),
    history,
    // The default is a tenth of the memory that the model of 10,000 streams takes.
    maxRecordingBytes: 1024 * 1024,
    keys: null,
    locks: null,
    commands: () => Promise.resolve(createCommands),
  };
  const session = new ClusterSession(engine, { target, accounts, settings, terminal });
  const { fault } = session.holder;
  const url = `http://127.0.0.1:${String(port)}`;
  const webhook =
    setup.webhook &&
    new Webhook(owed, {
      ...{ setup: setup.webhook, stateFolder: state.path, url, targetName: target.name, clock, terminal },
      situation: () => session.situation,
      onError: fault,
    });
  const metrics = () => renderMetrics({ view: session.holder.view, webhook, now: clock.now() });
  const gate = new Gate(state.path, port, setup.standingCode, setup.metricsToken);
  const files = { awaited: new AwaitedRanges(clock), downloads };
  const clusters = [{ id: safeName(target.name), holder: session.holder, files, webhook }] as const;
  const sockets = new PageSockets(gate, clusters);
  server.on('upgrade', (request, connection, head) => void sockets.upgrade(request, connection, head).catch(fault));
  server.on('request', (request, response) => {
    route({ pages, gate, sockets, clusters, metrics }, request, response).catch((error: unknown) => {
      if (!request.readableAborted) fault(error);
      response.destroy();
    });
  });
  state.announce(url);

  const stop = async () => {
    sockets.close();
    server.close();
    server.closeAllConnections();
    session.stop();
    await Promise.all([webhook?.stop(), history.settled()]);
    await downloads.close();
    await state.close();
  };
  const signedIn = await session.start();
  if (signedIn.ok) await servers.reached();
  else if (servers.wereReached && outageProblems.includes(signedIn.error.code)) {
    terminal.warn(`${explainProblem(signedIn.error, target).problem} Trying again until the cluster responds.`);
  } else {
    await stop();
    return err(explainProblem(signedIn.error, target));
  }
  webhook?.start();
  return ok({ url, stateFolder: state.path, fault, stop });
}
