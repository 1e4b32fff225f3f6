import { open, realpath, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { err, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { errorCode, unlessMissing } from '#service/state/files.ts';

/** Waiting for another command, in steps of 100 ms. */
const maxWaits = 30;

/**
 * Replaces a file with what `edit` returns, keeping its owner and mode. A new one is private, and root creates it for the
 * owner of its folder. A running service never sees half of it. The new content's file is also the lock, so two
 * commands do not undo each other.
 */
export async function editFile(
  path: string,
  edit: () => Result<string, StartFailure>,
): Promise<Result<string, StartFailure>> {
  let lock = `${path}.lock`;
  try {
    const file = (await unlessMissing(realpath(path))) ?? path;
    lock = `${file}.lock`;
    const handle = await createWhenFree(lock);
    let isReplaced = false;
    try {
      const content = edit();
      if (!content.ok) return content;
      const earlier = await unlessMissing(stat(file));
      if (earlier !== null) await handle.chown(earlier.uid, earlier.gid).then(() => handle.chmod(earlier.mode));
      else if (process.getuid?.() === 0) await stat(dirname(file)).then(({ uid, gid }) => handle.chown(uid, gid));
      await handle.writeFile(content.value);
      await handle.sync();
      await rename(lock, file);
      isReplaced = true;
      return content;
    } finally {
      await handle.close();
      if (!isReplaced) await rm(lock, { force: true });
    }
  } catch (error) {
    if (errorCode(error) === 'EEXIST')
      return err({ problem: `Another command is changing ${path}.`, next: `If none is running, delete ${lock}.` });
    return err({
      problem: `Cannot write ${path} (${errorCode(error)}).`,
      next: "Check that its folder exists, and run the command as the file's owner or as root.",
    });
  }
}

async function createWhenFree(lock: string) {
  for (let waits = 0; ; waits++) {
    try {
      return await open(lock, 'wx', 0o600);
    } catch (error) {
      if (errorCode(error) !== 'EEXIST' || waits === maxWaits) throw error;
      await setTimeout(100);
    }
  }
}
