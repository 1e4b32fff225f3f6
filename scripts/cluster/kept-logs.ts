/** The logs of this process's servers, for a test that fails. It may have removed its cluster before that is known. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** By path; the content once its server has been stopped. */
const logs = new Map<string, Buffer | null>();

/** @param path of a server that is starting */
export function followLog(path: string): void {
  logs.set(path, null);
}

/** @param folder of a server or cluster, which is about to be removed */
export function keepLogsIn(folder: string): void {
  for (const path of logs.keys())
    if (path.startsWith(join(folder, '/')) && existsSync(path)) logs.set(path, readFileSync(path));
}

/**
 * Call after each test.
 * @param folder receives the logs as `<cluster>-<server>.log`; `null` if the test has passed
 */
export function releaseLogs(folder: string | null): void {
  for (const [path, kept] of logs) {
    if (kept !== null) logs.delete(path);
    if (folder === null || (kept === null && !existsSync(path))) continue;
    const server = dirname(path);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${basename(dirname(server))}-${basename(server)}.log`), kept ?? readFileSync(path));
  }
}
