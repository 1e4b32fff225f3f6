import { ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';
import type { ServiceSetup } from '../read-setup';
import type { ServedClusters } from '../served-cluster';
import { openStateFolder } from '../state/state-folder';
import type { Terminal } from '../terminal';
import { openCluster } from './open-cluster';

/** The service's clusters, with their state folders locked. */
export interface OpenClusters {
  /** The state folder for what belongs to the service as a whole: people and walls. */
  readonly stateFolder: string;
  readonly served: ServedClusters;
  readonly metrics: () => string;
  /** Reports an error that belongs to no cluster. */
  readonly fault: (error: unknown) => void;
  /** Signs in. `url` is where the service listens. */
  readonly start: (url: string) => Promise<Result<null, StartFailure>>;
  /** Saves the state and releases the folders, whether started or not. */
  readonly close: () => Promise<void>;
}

export async function openClusters(
  setup: ServiceSetup,
  terminal: Terminal,
): Promise<Result<OpenClusters, StartFailure>> {
  const opened = await openStateFolder(setup.stateFolder, terminal.warn);
  if (!opened.ok) return opened;
  const state = opened.value;
  let url = '';
  const { build, webhook } = setup;
  const cluster = await openCluster(setup.clusters[0], { state, build, webhook, terminal, url: () => url });
  return ok({
    stateFolder: state.path,
    served: [cluster.served],
    metrics: cluster.metrics,
    fault: cluster.served.holder.fault,
    start(listening) {
      url = listening;
      state.announce(url);
      return cluster.start();
    },
    close: () => cluster.stop().then(() => state.close()),
  });
}
