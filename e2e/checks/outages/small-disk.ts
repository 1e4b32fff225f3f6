import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { expect } from '#e2e/support/test.ts';

const size = 4 * 2 ** 20;

/** A tmpfs in a mount namespace of its own, which ends with its shell. Needs Linux and user namespaces. */
export async function smallDisk() {
  const mountPoint = makeTemporaryFolder();
  const shell = spawn('unshare', ['--map-root-user', '--mount', 'sh'], { stdio: ['pipe', 'pipe', 'inherit'] });
  const statuses = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
  const mount = async (options: string) => {
    shell.stdin.write(`mount -t tmpfs -o ${options} tmpfs '${mountPoint}'; echo $?\n`);
    return (await statuses.next()).value === '0';
  };
  expect(await mount(`size=${size}`), 'a tmpfs can be mounted').toBe(true);
  const path = `/proc/${String(shell.pid)}/root${mountPoint}`;
  const filler = join(path, 'filler');
  let filling: NodeJS.Timeout | undefined;
  return {
    path,
    async fail(code: 'ENOSPC' | 'EROFS') {
      if (code === 'ENOSPC') filling = fill(filler);
      // Refused while a file is open for writing.
      else await expect.poll(() => mount('remount,ro')).toBe(true);
    },
    async repair() {
      clearInterval(filling);
      expect(await mount('remount,rw')).toBe(true);
      rmSync(filler, { force: true });
    },
    dispose() {
      clearInterval(filling);
      shell.stdin.end();
      rmSync(mountPoint, { recursive: true });
    },
  };
}

/** Like a runaway log, it also takes whatever room is freed later. */
function fill(file: string): NodeJS.Timeout {
  const bytes = Buffer.alloc(size);
  const append = () => assert.throws(() => appendFileSync(file, bytes), { code: 'ENOSPC' });
  append();
  return setInterval(append, 20);
}
