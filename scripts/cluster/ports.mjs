// @ts-check
import { randomInt } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * @typedef {object} ServerPorts all on 127.0.0.1
 * @property {number} client
 * @property {number} websocket
 * @property {number} monitor
 * @property {number} route
 * @property {number} gateway used in a super-cluster
 * @property {number} leaf for leaf node connections, if any
 */

// Below the ephemeral port range, so that an outgoing connection cannot take a free port before the server listens or
// while it is down for a test. Above 10080, the highest port that browsers and fetch block.
const LOWEST = 10_081;
const HIGHEST = 32_000;

/** @type {Set<number>} ports allocated by this process, so that concurrent clusters do not collide */
const given = new Set();

/**
 * One file per port allocated by any process of this user, because a port still looks free between allocation and
 * listening.
 */
const claims = join(tmpdir(), `conclave-ports-${process.getuid?.() ?? 'all'}`);

/** @param {number} port */
const claimOf = (port) => join(claims, String(port));

/**
 * @param {number} port
 * @returns {boolean} false if another running process has claimed it
 */
function claim(port) {
  mkdirSync(claims, { recursive: true });
  try {
    writeFileSync(claimOf(port), String(process.pid), { flag: 'wx' });
    return true;
  } catch {
    if (isAlive(ownerOf(port))) return false;
    writeFileSync(claimOf(port), String(process.pid));
    return true;
  }
}

/** @param {number} port @returns {number} the pid that claimed it, or 0 if none */
function ownerOf(port) {
  try {
    return Number(readFileSync(claimOf(port), 'utf8')) || 0;
  } catch {
    return 0;
  }
}

/** @param {number} pid */
function isAlive(pid) {
  try {
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
}

/**
 * @param {number} port
 * @returns {Promise<boolean>} true when 127.0.0.1:port can be listened on now
 */
export function isFree(port) {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}

/**
 * Chooses a free port.
 * @param {number} [preferred] used if it is free
 * @returns {Promise<number>}
 */
export async function choosePort(preferred) {
  for (let port = preferred ?? randomInt(LOWEST, HIGHEST); ; port = randomInt(LOWEST, HIGHEST)) {
    if (given.has(port) || !claim(port)) continue;
    given.add(port);
    if (await isFree(port)) return port;
  }
}

/**
 * Chooses the ports of one server.
 * @param {Partial<ServerPorts>} [preferred]
 * @returns {Promise<ServerPorts>}
 */
export async function choosePorts(preferred = {}) {
  return {
    client: await choosePort(preferred.client),
    websocket: await choosePort(preferred.websocket),
    monitor: await choosePort(preferred.monitor),
    route: await choosePort(preferred.route),
    gateway: await choosePort(preferred.gateway),
    leaf: await choosePort(preferred.leaf),
  };
}

/**
 * Releases a port.
 * @param {number} port
 */
export function releasePort(port) {
  given.delete(port);
  if (ownerOf(port) === process.pid) rmSync(claimOf(port), { force: true });
}

/**
 * @param {Partial<ServerPorts> | undefined} first the preferred ports of the first server
 * @param {number} index of another server
 * @returns {Partial<ServerPorts>}
 */
export function countedUp(first, index) {
  return Object.fromEntries(Object.entries(first ?? {}).map(([kind, port]) => [kind, port + index]));
}
