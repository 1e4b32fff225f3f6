/**
 * Which state folder belongs to which cluster. That depends on the clusters' ids and on what is on disk, never on their
 * order. One folder is also the service's *home*, with its people and walls.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { lastServers } from '#service/known-servers.ts';
import { unlessMissing } from '#service/state/files.ts';
import { readJsonFile } from '#service/state/json-file.ts';
import { replaceOrHold } from '#service/state/replace-file.ts';
import { runningAt } from '#service/state/state-folder.ts';
import { readWalls } from '#service/walls/wall-file.ts';
import type { ClusterSetup, ClusterSetups } from './read-clusters.ts';

type Warn = (text: string) => void;

/** In a folder that several clusters have shared: whose state is at its top. */
const ownerFile = 'owner.json';
const ownerSchema = v.object({ cluster: v.string() });
/** In the default folder of a cluster that was served with others: the home of that service. */
const homeFile = 'home.json';
const homeSchema = v.object({ folder: v.string() });

/** In a given folder: the id that its cluster without a context was first served under. */
const idFile = 'cluster-id.json';
const idSchema = v.object({ id: v.pipe(v.string(), v.regex(/^[^./][^/]*$/)) });

/** A cluster without a context is named after its first server, but its addresses must outlive that server. */
export async function withKeptId(folder: string, clusters: ClusterSetups, warn: Warn): Promise<ClusterSetups> {
  const [only] = clusters;
  if (only.target.hasContext) return clusters;
  const file = join(folder, idFile);
  const kept = await readJsonFile(file, idSchema, warn);
  if (kept !== null) return [{ ...only, id: kept.id }];
  await replaceOrHold(file, JSON.stringify({ id: only.id }));
  return clusters;
}

/** The id of the cluster whose state is at the top of a given folder. The others' is in `clusters/<id>`. */
export async function ownerOf(
  folder: string,
  clusters: ClusterSetups,
  warn: Warn,
): Promise<Result<string | null, StartFailure>> {
  const file = join(folder, ownerFile);
  const stored = await readJsonFile(file, ownerSchema, warn);
  if (stored !== null) return ok(stored.cluster);
  const below = (await unlessMissing(readdir(join(folder, 'clusters')))) ?? [];
  if (clusters.length === 1 && below.length === 0) return ok(clusters[0].id);
  if (clusters.every(({ id }) => below.includes(id))) return ok(null);
  // A service with one cluster does not record its name, but its servers.
  const servers = await lastServers(folder, warn);
  const isAtTop = ({ id, target }: ClusterSetup) =>
    !below.includes(id) && (servers.length === 0 || target.signIn.urls.some((url) => servers.includes(url)));
  const [owner, rival] = clusters.filter(isAtTop);
  if (owner === undefined || (rival !== undefined && servers.length > 0))
    return err({
      problem: `${folder} holds the state of one cluster, and its servers do not tell which of these it is.`,
      next: 'Start Conclave once with that cluster alone, or give another --state.',
    });
  await replaceOrHold(file, JSON.stringify({ cluster: owner.id }));
  return ok(owner.id);
}

/**
 * Chooses the home among the clusters' default folders. Walls count most, because nobody is there to sign them in again.
 * Among folders with walls, the earlier home stays, so that adding a cluster or revoking a wall does not move it.
 */
export async function chooseHome(folders: readonly [string, ...string[]], warn: Warn): Promise<string> {
  if (folders.length === 1) return folders[0];
  const ranked = await Promise.all(
    folders.map(async (folder) => {
      const stored = await readWalls(folder, warn);
      return {
        folder,
        hadWalls: Number(stored.length > 0),
        wasHome: Number((await notedHome(folder, warn)) === folder),
        walls: stored.filter(({ isRevoked }) => !isRevoked).length,
        use: (await unlessMissing(readdir(join(folder, 'access'), { recursive: true })))?.length ?? 0,
      };
    }),
  );
  ranked.sort((a, b) => b.hadWalls - a.hadWalls || b.wasHome - a.wasHome || b.walls - a.walls || b.use - a.use);
  const home = ranked[0]?.folder ?? folders[0];
  for (const { folder, walls } of ranked.slice(1).filter((one) => one.walls > 0))
    warn(
      `The walls in ${folder} (${String(walls)}) are signed out, because this service uses those in ${home}. ` +
        `Set them up again, and delete ${join(folder, 'access', 'walls.json')}.`,
    );
  for (const folder of folders) await replaceOrHold(join(folder, homeFile), JSON.stringify({ folder: home }));
  return home;
}

/** The home of the service that is using this folder right now. */
export async function homeOf(folder: string): Promise<string> {
  const home = await notedHome(folder, () => undefined).catch(() => null);
  const url = await runningAt(folder);
  return home !== null && url !== null && url === (await runningAt(home)) ? home : folder;
}

async function notedHome(folder: string, warn: Warn): Promise<string | null> {
  return (await readJsonFile(join(folder, homeFile), homeSchema, warn))?.folder ?? null;
}
