import { mkdtempSync, statfsSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';

const inMemory = '/dev/shm';
/** Bytes that a test cluster may use. No test comes close. */
const room = 4 * 2 ** 30;

/**
 * Creates an empty folder for disposable server data, in memory if there is room. Servers sync every vote and every new
 * group to disk, so a cluster with the demo's streams takes twice as long on disk.
 * @returns its path
 */
export function makeTemporaryFolder(): string {
  return mkdtempSync(join(hasRoom() ? inMemory : tmpdir(), 'conclave-'));
}

/** A container may have only 64 MB there, and some systems have none. */
function hasRoom() {
  try {
    const { bavail, bsize } = statfsSync(inMemory);
    return bavail * bsize >= room && freemem() >= 2 * room;
  } catch {
    return false;
  }
}
