import { randomInt } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** All on 127.0.0.1. */
export interface ServerPorts {
  client: number;
  websocket: number;
  monitor: number;
  route: number;
  /** Used in a super-cluster. */
  gateway: number;
  /** For leaf node connections, if any. */
  leaf: number;
}

// Below the ephemeral port range, so that an outgoing connection cannot take a free port before the server listens or
// while it is down for a test. Above 10080, the highest port that browsers and fetch block.
const LOWEST = 10_081;
const HIGHEST = 32_000;

/** Ports allocated by this process, so that concurrent clusters do not collide. */
const given = new Set<number>();

/**
 * One file per port allocated by any process of this user, because a port still looks free between allocation and
 * listening.
 */
const claims = join(tmpdir(), `conclave-ports-${process.getuid?.() ?? 'all'}`);

const claimOf = (port: number) => join(claims, String(port));

/** @returns false if another running process has claimed it */
function claim(port: number): boolean {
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

/** @returns the pid that claimed it, or 0 if none */
function ownerOf(port: number): number {
  try {
    return Number(readFileSync(claimOf(port), 'utf8')) || 0;
  } catch {
    return 0;
  }
}

function isAlive(pid: number) {
  try {
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** @returns true when 127.0.0.1:port can be listened on now */
export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}

/**
 * Chooses a free port.
 * @param preferred used if it is free
 */
export async function choosePort(preferred?: number): Promise<number> {
  for (let port = preferred ?? randomInt(LOWEST, HIGHEST); ; port = randomInt(LOWEST, HIGHEST)) {
    if (given.has(port) || !claim(port)) continue;
    given.add(port);
    if (await isFree(port)) return port;
  }
}

/** Chooses the ports of one server. */
export async function choosePorts(preferred: Partial<ServerPorts> = {}): Promise<ServerPorts> {
  return {
    client: await choosePort(preferred.client),
    websocket: await choosePort(preferred.websocket),
    monitor: await choosePort(preferred.monitor),
    route: await choosePort(preferred.route),
    gateway: await choosePort(preferred.gateway),
    leaf: await choosePort(preferred.leaf),
  };
}

/** Releases a port. */
export function releasePort(port: number): void {
  given.delete(port);
  if (ownerOf(port) === process.pid) rmSync(claimOf(port), { force: true });
}

/**
 * @param first the preferred ports of the first server
 * @param index of another server
 */
export function countedUp(first: Partial<ServerPorts> | undefined, index: number): Partial<ServerPorts> {
  return Object.fromEntries(Object.entries(first ?? {}).map(([kind, port]) => [kind, port + index]));
}
