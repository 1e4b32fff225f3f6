import { once } from 'node:events';
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { errorCode } from './files.ts';
import { parseJson } from './json-file.ts';

/** What the process that holds a lock says about itself. */
export interface LockHolder {
  /** `null`: the process exists but does not respond. It may be suspended. */
  readonly pid: number | null;
  /** `null` until it listens. */
  readonly url: string | null;
}

/** What a holder does for other processes of its user. */
export interface LockDuties {
  readonly url: () => string | null;
  readonly onMessage: (text: string) => void;
}

const lockHolder = v.object({ pid: v.number(), url: v.nullable(v.string()) });
const unresponsive: LockHolder = { pid: null, url: null };

/** How long a holder may take to respond (ms). */
const responseDeadline: DurationMs = 5000;

/** The longest socket path that all systems accept, in bytes. A longer one may be truncated without an error. */
const maxSocketPath = 100;

/** Only the folder's owner can reach a socket in it. A named pipe is not in the folder. */
export const takesMessages = process.platform !== 'win32';

/** Tells everyone who connects who this process is. The socket does not keep the process alive. */
export async function listenAsHolder(path: string, { url, onMessage }: LockDuties): Promise<Server> {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.setTimeout(responseDeadline, () => socket.destroy()).unref();
    socket.end(JSON.stringify({ pid: process.pid, url: url() }));
    if (takesMessages) readText(socket).then(onMessage, () => undefined);
    else socket.destroySoon();
  });
  await withShortPath(path, (short) => once(server.listen(short), 'listening'));
  // Failing to accept a connection does not affect the lock.
  return server.on('error', () => undefined).unref();
}

/** `null` if no process listens on this socket. */
export async function askHolder(path: string, message = ''): Promise<LockHolder | null> {
  try {
    return parseJson(await withShortPath(path, (short) => readResponse(short, message)), lockHolder) ?? unresponsive;
  } catch (error) {
    const code = errorCode(error);
    if (['ECONNREFUSED', 'ENOENT', 'ENOTSOCK'].includes(code)) return null;
    // Usually the holder has just exited, but only a refused connection proves that.
    if (code === 'ECONNRESET') return askHolder(path, message);
    if (code === 'EAGAIN') return unresponsive;
    throw error;
  }
}

async function readResponse(path: string, message: string): Promise<string> {
  const socket = connect(path).setEncoding('utf8');
  if (message !== '') socket.write(message);
  let text = '';
  socket.on('data', (chunk: string) => (text += chunk));
  socket.setTimeout(responseDeadline, () => socket.destroy());
  await once(socket, 'close');
  return text;
}

/** Reaches a socket with too long a path through a temporary link to its folder. */
async function withShortPath<T>(path: string, use: (path: string) => Promise<T>): Promise<T> {
  if (Buffer.byteLength(path) <= maxSocketPath) return use(path);
  const leavesRoom = Buffer.byteLength(tmpdir()) <= maxSocketPath / 2;
  const temporary = await mkdtemp(join(leavesRoom ? tmpdir() : '/tmp', 'conclave-'));
  try {
    await symlink(dirname(path), join(temporary, 'to'));
    return await use(join(temporary, 'to', basename(path)));
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}
