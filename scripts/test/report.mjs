// @ts-check
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { cacheDirectory } from '../setup/run.mjs';

/**
 * The results and cost of one test file. `cpuSeconds` covers its worker with all servers and browsers, and is undefined
 * if the system does not report it.
 * @typedef {{ file: string, passed: number, failed: number, skipped: number, wallSeconds: number, cpuSeconds?: number | undefined }} FileReport
 */

/** @typedef {{ files: FileReport[], errors: number }} Report `errors`: outside of any test */

/** The environment variable that names the file a runner's reporter writes to. */
export const reportVariable = 'CONCLAVE_TEST_REPORT';

/** @param {string} name @returns {string} path of a report, after deleting any previous one */
export function newReport(name) {
  const file = `${cacheDirectory}/reports/${name}.json`;
  mkdirSync(dirname(file), { recursive: true });
  rmSync(file, { force: true });
  return file;
}

/** @param {Report} report */
export function writeReport(report) {
  const file = process.env[reportVariable];
  if (file !== undefined) writeFileSync(file, `${JSON.stringify(report, null, 1)}\n`);
}

/** @param {string} file @returns {Report} empty when the runner ended before writing it */
export function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return { files: [], errors: 1 };
  }
}
