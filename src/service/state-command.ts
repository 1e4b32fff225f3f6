import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { readList } from '#domain/actions/expected/documents.ts';
import { streamsIn } from '#domain/cluster/inventory/inventory.ts';
import { latestCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import { listKind } from '#engine/modules/expected/expected-kinds.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from './failure.ts';
import { adoptState } from './state/adopt.ts';
import { unusable } from './state/failures.ts';
import { safeName } from './state/safe-name.ts';
import { openStateFolder, type StateFolder } from './state/state-folder.ts';
import { storedClusters, type StoredCluster } from './state/stored-clusters.ts';

export interface StateCommand {
  readonly kind: 'state';
  /** An id from the listing. `null`: only list. */
  readonly adopt: string | null;
}

/** `null`: the words are not this command. */
export function readStateCommand(words: readonly string[]): Result<StateCommand, StartFailure> | null {
  const [kind, verb, id, ...rest] = words;
  if (kind !== 'state') return null;
  if (verb === undefined) return ok({ kind, adopt: null });
  if (verb === 'adopt' && id !== undefined && rest.length === 0) return ok({ kind, adopt: id });
  return err({ problem: '"conclave state" takes nothing, or "adopt" and an id.', next: seeIds });
}

const seeIds = 'Run "conclave state" for the ids.';

/** `conclave state`: lists the clusters of which a folder has state, or gives the state of one to the current one. */
export async function runStateCommand(
  { adopt }: StateCommand,
  path: string,
  warn: (text: string) => void,
): Promise<Result<string, StartFailure>> {
  try {
    const stored = await storedClusters(path);
    if (stored.length === 0)
      return err({
        problem: `${path} has no state of a cluster.`,
        next: 'Give "conclave state" the same --context, --server or --state as the service.',
      });
    // The service could not read the files that another user writes.
    if ((await stat(join(path, 'audit'))).uid !== (process.getuid?.() ?? 0))
      return err({
        problem: `${path} belongs to another user.`,
        next: 'Run "conclave state" as the same user as the service.',
      });
    const opened = await openStateFolder(path, warn);
    if (!opened.ok) return opened;
    const folder = opened.value;
    return await (adopt === null ? list(folder, stored) : adoptById(folder, stored, adopt, warn)).finally(() =>
      folder.close(),
    );
  } catch (error) {
    return err(unusable(path, error));
  }
}

async function list(folder: StateFolder, stored: readonly StoredCluster[]): Promise<Result<string, StartFailure>> {
  const { inventory, audit, documents } = folder.stores;
  const current = safeName(await currentKey(folder));
  const rows = [['ID', 'LAST WRITTEN', 'STREAMS', 'AUDIT ENTRIES', 'EXPECTED STREAMS', '']];
  for (const { name, key, writtenAt } of stored) {
    const expected = await documents.read(key, listKind);
    rows.push([
      idOf(name),
      `${new Date(writtenAt).toISOString().slice(0, 16)}Z`,
      String(streamsIn(await inventory.load(key)).length),
      String((await audit.load(key)).length),
      expected === null ? 'no list' : String(readList(expected).streams.size),
      name === current ? 'current' : '',
    ]);
  }
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const lines = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('  ')
      .trimEnd(),
  );
  const next = 'If another row is this cluster before a rebuild, run "conclave state adopt ID" with the same options.';
  return ok([folder.path, ...lines, ...(stored.some(({ name }) => name !== current) ? [next] : [])].join('\n'));
}

async function adoptById(
  folder: StateFolder,
  stored: readonly StoredCluster[],
  id: string,
  warn: (text: string) => void,
): Promise<Result<string, StartFailure>> {
  const chosen = stored.find(({ name }) => idOf(name) === id);
  const to = await currentKey(folder);
  if (chosen === undefined) return err({ problem: `${folder.path} has no state with this id.`, next: seeIds });
  if (chosen.name === safeName(to)) return err({ problem: 'This is the current state already.', next: seeIds });
  await adoptState(folder, { from: chosen.key, to }, warn);
  const fault = folder.fault();
  if (fault !== null)
    return err({
      problem: `${folder.path} cannot be written (${fault}).`,
      next: 'Check its disk, and run this again.',
    });
  return ok(
    `The cluster now has the audit log, activity and past incidents of ${id}, and any list of expected assets. Start the service.`,
  );
}

async function currentKey({ stores }: StateFolder): Promise<string> {
  let key = '';
  await stores.clusters.settle((known) => {
    key = latestCluster(known)?.store ?? '';
    return null;
  });
  return key;
}

function idOf(name: string): string {
  return name.slice(-8);
}
