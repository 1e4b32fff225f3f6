import { localMs } from '#domain/base/time.ts';
import { FaultReporter } from '#engine/session/fault.ts';
import { invariant } from '#lib/invariant.ts';
import { ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import type { ServiceSetup } from '#service/read-setup.ts';
import { ServedCluster, type ServedClusters } from '#service/served-cluster.ts';
import { terminalOf, type Terminal } from '#service/terminal.ts';
import { runCluster } from './run-cluster.ts';
import { openServiceState } from './service-state.ts';

/** The service's clusters, with their state folders locked. */
export interface OpenClusters {
  /** The state folder for what belongs to the service as a whole: people and walls. */
  readonly stateFolder: string;
  /** The first is the one whose state is in that folder, so that `/` stays with it in any order. */
  readonly served: ServedClusters;
  /** Resolves if a cluster's thread ends by itself, as when it runs out of memory. */
  readonly broken: Promise<StartFailure>;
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
  const isAlone = clusters.length === 1;
  const faults = new FaultReporter(
    () => localMs(Date.now()),
    (what) => terminal.warn(`Internal error: ${what}`),
  );
  const fault = (error: unknown) => faults.report(error);
  const sibling = (id: string): ServedCluster | undefined => all.find(({ served }) => served.id === id)?.served;
  const all = clusters
    .toSorted((a, b) => Number(b.state.path === home) - Number(a.state.path === home))
    .map(({ setup: cluster, state }) => {
      const label = isAlone ? null : cluster.label;
      const deps = { state, label, terminal: terminalOf(label, terminal) };
      if (!isAlone || state.path !== home)
        deps.terminal.say(`Audit log and history: ${state.path}`, { event: 'start' });
      const run = runCluster(setup, cluster, deps);
      return {
        ...run,
        served: new ServedCluster(run.port, { ...cluster, ...deps, labelInRoles: cluster.label, fault, sibling }),
      };
    });
  const [first, ...others] = all.map(({ served }) => served);
  invariant(first !== undefined, 'a service has a cluster');
  return ok({
    stateFolder: home,
    served: [first, ...others],
    fault,
    broken: Promise.race(all.map(({ broken }) => broken)),
    async start(url) {
      announce(url);
      if (isAlone) return first.calls.start(url);
      for (const { served } of all) served.calls.start(url).catch(fault);
      return ok(null);
    },
    async close() {
      await Promise.all(all.map(({ served, broken, end }) => Promise.race([served.calls.stop(), broken]).then(end)));
      await close();
    },
  });
}
