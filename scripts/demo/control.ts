/**
 * The running demo is controlled through a socket in its folder, so that one process owns the servers and one library
 * manages them. Only the user who started the demo can open that folder.
 */
import { existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { join, relative } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { cacheDirectory } from '#scripts/setup/run.ts';
import type { Action, Command } from './options.ts';

/** Runs a command, and resolves with what to print. */
export type Perform = (command: Command) => Promise<string>;

interface Reply {
  ok: boolean;
  text: string;
}

/** The variable keeps a test's demo away from the developer's data. */
const demoFolders = process.env['CONCLAVE_DEMOS'] ?? `${cacheDirectory}/demo`;

/** The longest socket path, in bytes, that all systems accept. A longer one may be truncated without an error. */
const longestPath = 100;

/**
 * @param folder of one demo
 * @returns a relative path if that is shorter: `npm` runs scripts in the checkout, which may be deeply nested
 */
function socketIn(folder: string): string {
  const whole = join(folder, 'control.sock');
  const near = relative(process.cwd(), whole);
  const path = near.length < whole.length ? near : whole;
  if (Buffer.byteLength(path) > longestPath) throw new Error(`${path} is too long a path for a socket`);
  return path;
}

/** @returns folders of demos, running or not */
export function knownDemos(): number[] {
  if (!existsSync(demoFolders)) return [];
  return readdirSync(demoFolders)
    .map(Number)
    .filter(Number.isInteger)
    .sort((a, b) => a - b);
}

/**
 * Sends a command to the running demo.
 * @param number 1 for the first demo on this machine
 * @returns rejects if that demo is not running
 */
export function askDemo(number: number, command: Command, folders = demoFolders): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const socket = connect(socketIn(`${folders}/${number}`));
    let answer = '';
    socket.setEncoding('utf8');
    socket.on('error', () => reject(new Error(`demo ${number} does not run; start it with: npm start`)));
    socket.on('data', (chunk: string) => (answer += chunk));
    socket.on('end', () => {
      if (answer === '') reject(new Error(`demo ${number} exited before it responded`));
      else resolve(JSON.parse(answer) as Reply);
    });
    socket.end(`${JSON.stringify(command)}\n`);
  });
}

export const isRunning = (number: number): Promise<boolean> => answersAt(socketIn(`${demoFolders}/${number}`));

function answersAt(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.on('error', () => resolve(false));
    socket.on('connect', () => {
      socket.destroy();
      resolve(true);
    });
  });
}

/**
 * Claims the first folder not used by a running demo, so that several can run side by side, and serves commands there.
 * The socket is the lock: only one process can bind it, and it stops responding when that process exits.
 * @param perform called for one command at a time
 * @returns `inTurn` performs a command from elsewhere, after those that are waiting
 */
export async function takeDemo(
  perform: Perform,
  folders = demoFolders,
): Promise<{ number: number; folder: string; release: () => void; inTurn: Perform }> {
  let queue: Promise<unknown> = Promise.resolve();
  const inTurn: Perform = (command) => {
    const done = queue.then(() => perform(command));
    queue = done.catch(() => undefined);
    return done;
  };
  for (let number = 1; ; number += 1) {
    const folder = `${folders}/${number}`;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const server = commandServer(inTurn);
    if (await takeSocket(server, socketIn(folder)))
      return { number, folder, inTurn, release: () => void server.close() };
  }
}

/** @returns false if another process is listening there */
async function takeSocket(server: Server, path: string): Promise<boolean> {
  for (;;) {
    const found = markOf(path);
    if (await listens(server, path)) return true;
    if (await answersAt(path)) return false;
    // A starting demo binds the socket shortly before it responds.
    await delay(100);
    if (await answersAt(path)) return false;
    if (!removeLeftover(path, found)) return false;
  }
}

/**
 * Removes the socket of a killed demo, unless it has been replaced. Concurrent starts take turns, or one could remove
 * the socket that the other has just bound.
 * @returns false if another start is removing it
 */
function removeLeftover(path: string, found: string | undefined): boolean {
  const turn = `${path}.${String(found)}`;
  try {
    mkdirSync(turn);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
  if (found !== undefined && found === markOf(path)) rmSync(path, { force: true });
  rmSync(turn, { recursive: true, force: true });
  return true;
}

/** @returns an id that changes when the file is replaced */
function markOf(path: string): string | undefined {
  const found = statSync(path, { throwIfNoEntry: false });
  return found && `${found.ino} ${found.ctimeMs}`;
}

/** @returns false when the path is taken */
function listens(server: Server, path: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(false);
      else reject(error);
    });
    server.listen(path, () => {
      server.removeAllListeners('error');
      resolve(true);
    });
  });
}

function commandServer(perform: Perform) {
  return createServer({ allowHalfOpen: true }, (socket) => {
    let text = '';
    socket.setEncoding('utf8');
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: string) => (text += chunk));
    socket.on('end', () => {
      if (text === '') return socket.end();
      void answer(text, perform).then((reply) => void socket.end(JSON.stringify(reply)));
    });
  });
}

async function answer(text: string, perform: Perform): Promise<Reply> {
  try {
    return { ok: true, text: await perform(JSON.parse(text) as Command) };
  } catch (error) {
    return { ok: false, text: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Runs one command on a cluster. The caller handles the shop's faults, and `reset`, which replaces the cluster.
 * @returns what to print
 */
export async function actOn(
  cluster: Cluster,
  { action, server }: { action: Exclude<Action, 'reset' | 'faults'>; server?: string },
): Promise<string> {
  if (action !== 'status') {
    if (server === undefined) throw new Error(`which server? for example: npm run cluster -- ${action} n3`);
    if (action !== 'cut' && action !== 'join') await cluster[action](server);
    else if (cluster.uplinks === undefined) throw new Error(`${action} needs the demo of: npm start -- --edge`);
    else cluster.uplinks[action](server);
  }
  const cut = cluster.servers.filter(({ name }) => cluster.uplinks?.isCut(name));
  return [describeStatus(await cluster.status()), ...cut.map(({ name }) => `${name} is cut off from the hub`)].join(
    '\n',
  );
}

/** @returns a summary line, then one line per server */
export function describeStatus({
  clusterName,
  version,
  metaLeader,
  servers,
}: Awaited<ReturnType<Cluster['status']>>): string {
  const rows = servers.map(({ name, cluster, kind, state, pid, tags, wsUrl, monitorUrl }) => [
    name,
    kind === 'leaf' ? 'leaf node' : cluster,
    state,
    String(pid ?? '-'),
    tags.join(','),
    wsUrl,
    monitorUrl,
  ]);
  const leader =
    metaLeader === undefined ? 'no meta leader that all running servers agree on' : `meta leader ${metaLeader}`;
  return [`${clusterName}, nats-server ${version}, ${leader}`, ...alignColumns(rows)].join('\n');
}

/** @returns one line for each */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((text, column) => text.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
