import { join, resolve } from 'node:path';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { unusable } from '#service/state/failures.ts';
import { lockStateFolder, type LockedFolder } from '#service/state/state-folder.ts';
import { terminalOf, type Terminal } from '#service/terminal.ts';
import { chooseHome, ownerOf, withKeptId } from './cluster-folders.ts';
import type { ClusterSetup, ClusterSetups } from './read-clusters.ts';

/** Where the state is kept: in one `given` folder, or else in the folder that each cluster would have alone. */
export type StateLocation = { readonly given: string } | { readonly folderOf: (label: string) => string };

/** The locked folders of a service. */
export interface ServiceState {
  /** Holds what belongs to the service as a whole. Usually the folder of one of the clusters as well. */
  readonly home: string;
  readonly clusters: readonly { readonly setup: ClusterSetup; readonly state: LockedFolder }[];
  readonly announce: (url: string) => void;
  readonly close: () => Promise<void>;
}

/** After a failure, no folder is left locked. */
export async function openServiceState(
  location: StateLocation,
  setups: ClusterSetups,
  terminal: Terminal,
): Promise<Result<ServiceState, StartFailure>> {
  const opened: LockedFolder[] = [];
  const close = async () => {
    await Promise.all(opened.map((folder) => folder.close()));
  };
  const open = async (path: string, label: string | null): Promise<Result<LockedFolder, StartFailure>> => {
    const known = opened.find((folder) => folder.path === resolve(path));
    if (known !== undefined) return ok(known);
    const folder = await lockStateFolder(path, terminalOf(setups.length > 1 ? label : null, terminal).warn);
    if (folder.ok) opened.push(folder.value);
    return folder;
  };
  const first = 'given' in location ? location.given : location.folderOf(setups[0].label);

  async function openAll(): Promise<Result<ServiceState, StartFailure>> {
    const top = await open(first, 'given' in location ? null : setups[0].label);
    if (!top.ok) return top;
    const { path } = top.value;
    const named = 'given' in location ? await withKeptId(path, setups, terminal.warn) : setups;
    const owner = 'given' in location ? await ownerOf(path, named, terminal.warn) : ok(null);
    if (!owner.ok) return owner;
    const clusters = [];
    for (const setup of named) {
      const inGiven = setup.id === owner.value ? path : join(path, 'clusters', setup.id);
      const state = await open('given' in location ? inGiven : location.folderOf(setup.label), setup.label);
      if (!state.ok) return state;
      clusters.push({ setup, state: state.value });
    }
    const others = opened.slice(1).map((folder) => folder.path);
    const home = 'given' in location ? path : await chooseHome([path, ...others], terminal.warn);
    return ok({ home, clusters, announce: (url) => opened.forEach((folder) => folder.announce(url)), close });
  }

  const state = await openAll().catch((error: unknown) => err(unusable(first, error)));
  if (!state.ok) await close();
  return state;
}
