import { FaultReporter } from '../../engine/session/fault';
import { invariant } from '../../lib/invariant';
import { ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';
import { renderMetrics } from '../metrics';
import type { ServiceSetup } from '../read-setup';
import type { ServedClusters } from '../served-cluster';
import { terminalOf, type Terminal } from '../terminal';
import { openCluster } from './open-cluster';
import { openServiceState } from './service-state';

/** The service's clusters, with their state folders locked. */
export interface OpenClusters {
  /** The state folder for what belongs to the service as a whole: people and walls. */
  readonly stateFolder: string;
  /** The first is the one whose state is in that folder, so that `/` stays with it in any order. */
  readonly served: ServedClusters;
  readonly metrics: () => string;
  /** Reports an error that belongs to no cluster. */
  readonly fault: (error: unknown) => void;
  /** Signs in, and waits for that only if there is a single cluster. `url` is where the service listens. */
  readonly start: (url: string) => Promise<Result<null, StartFailure>>;
  /** Saves the state and releases the folders, whether started or not. */
  readonly close: () => Promise<void>;
}

export async function openClusters(
  setup: ServiceSetup,
  terminal: Terminal,
): Promise<Result<OpenClusters, StartFailure>> {
  const opened = await openServiceState(setup.state, setup.clusters, terminal);
  if (!opened.ok) return opened;
  const { home, clusters, announce, close } = opened.value;
  const { build, webhook } = setup;
  const isAlone = clusters.length === 1;
  let url = '';
  const all = await Promise.all(
    clusters
      .toSorted((a, b) => Number(b.state.path === home) - Number(a.state.path === home))
      .map(({ setup: cluster, state }) => {
        const label = isAlone ? null : cluster.label;
        const own = terminalOf(label, terminal);
        if (!isAlone || state.path !== home) own.say(`Audit log and history: ${state.path}`);
        return openCluster(cluster, { state, label, build, webhook, terminal: own, url: () => url });
      }),
  );
  const [first, ...others] = all;
  invariant(first !== undefined, 'a service has a cluster');
  const faults = new FaultReporter(
    () => first.served.holder.engine.clock.now(),
    (what) => terminal.warn(`Internal error: ${what}`),
  );
  const fault = (error: unknown) => faults.report(error);
  return ok({
    stateFolder: home,
    served: [first.served, ...others.map(({ served }) => served)],
    metrics: () => renderMetrics(all.map(({ metrics }) => metrics())),
    fault,
    async start(listening) {
      url = listening;
      announce(url);
      if (isAlone) return first.start();
      for (const { start } of all) start().catch(fault);
      return ok(null);
    },
    close: () => Promise.all(all.map(({ stop }) => stop())).then(close),
  });
}
