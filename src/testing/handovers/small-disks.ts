import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished } from 'vitest';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { Launcher } from '#testing/findings/launcher.ts';

/** Moves each server's data to a disk of this size, which outlasts its restarts. Returns a function that enlarges them. */
export async function useSmallDisks(cluster: Cluster, launcher: Launcher, mebibytes: number) {
  const shell = spawn('unshare', ['--map-root-user', '--mount', 'sh'], { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void shell.stdin.end());
  const restartWith = async (lineFor: (folder: string) => string) => {
    for (const { name } of cluster.servers) await cluster.stop(name);
    for (const { name } of cluster.servers) {
      shell.stdin.write(`${lineFor(`${cluster.dir}/${name}/jetstream`)}; echo $?\n`);
      expect(String(await once(shell.stdout, 'data')).trim()).toBe('0');
      launcher.set(name, `exec nsenter --target ${shell.pid} --user --mount --preserve-credentials "$server" "$@"`);
    }
    await Promise.all(cluster.servers.map(({ name }) => cluster.start(name)));
    await cluster.waitUntilHealthy(90_000);
  };
  await restartWith(
    (folder) => `cd ${folder} && mount -t tmpfs -o size=${mebibytes}m none ${folder} && cp -a . ${folder}`,
  );
  return () => restartWith((folder) => `mount -o remount,size=1g none ${folder}`);
}
