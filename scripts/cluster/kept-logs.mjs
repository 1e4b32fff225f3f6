// @ts-check
/** The logs of this process's servers, for a test that fails. It may have removed its cluster before that is known. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** @type {Map<string, Buffer | null>} by path; the content once its server has been stopped */
const logs = new Map();

/** @param {string} path of a server that is starting */
export function followLog(path) {
  logs.set(path, null);
}

/** @param {string} folder of a server or cluster, which is about to be removed */
export function keepLogsIn(folder) {
  for (const path of logs.keys())
    if (path.startsWith(join(folder, '/')) && existsSync(path)) logs.set(path, readFileSync(path));
}

/**
 * Call after each test.
 * @param {string | null} folder receives the logs as `<cluster>-<server>.log`; `null` if the test has passed
 */
export function releaseLogs(folder) {
  for (const [path, kept] of logs) {
    if (kept !== null) logs.delete(path);
    if (folder === null || (kept === null && !existsSync(path))) continue;
    const server = dirname(path);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${basename(dirname(server))}-${basename(server)}.log`), kept ?? readFileSync(path));
  }
}
