import type { WebSocket } from 'ws';
import { limitsOf } from '#contract/limits.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { freeBytes } from '#service/free-bytes.ts';
import type { AccountSockets } from './account-sockets.ts';

/** While more than this waits to be sent (bytes), messages that are repeated every second are left out. */
const maxBacklog = 64 * 1024;

/**
 * `repeated`: it comes again in a second, so a slow page can do without it. `file`: it is a part of a file, which takes
 * longer to compress than to read and to send.
 */
export type MessageKind = 'plain' | 'repeated' | 'file';

/** What a cluster can do with a page's socket. */
export interface PageLine {
  readonly send: (data: string | Uint8Array, kind: MessageKind) => void;
  readonly close: (code: number, reason: string) => void;
}

interface Listener {
  /** Resolves once the cluster has taken the message. */
  readonly receive: (data: unknown) => Promise<void>;
  /** May be called more than once. */
  readonly end: () => void;
}

/** Neither a page that does not read nor one that writes faster than its cluster reads can fill the service's memory. */
export function lineOver(
  socket: WebSocket,
  person: Person,
  { receive, end }: Listener,
  ofAccount?: AccountSockets,
): PageLine {
  let untaken = 0;
  ofAccount?.add(socket);
  socket.on('close', end);
  socket.on('message', (data) => {
    if (socket.readyState !== socket.OPEN) return;
    untaken += 1;
    socket.pause();
    // A message port would copy all of the memory that a Buffer shares with others.
    void receive(data instanceof Uint8Array ? new Uint8Array(data) : data).then(() => {
      untaken -= 1;
      if (untaken === 0) socket.resume();
    });
  });
  return {
    send(data, kind) {
      if (socket.readyState !== socket.OPEN || (kind === 'repeated' && socket.bufferedAmount > maxBacklog)) return;
      if (socket.bufferedAmount > limitsOf(person).unreadBytes) socket.terminate();
      else socket.send(data, { compress: kind !== 'file' }, () => typeof data === 'string' || freeBytes(data));
      if (socket.bufferedAmount > maxBacklog) ofAccount?.shedUnread();
    },
    close(code, reason) {
      socket.close(code, reason);
      end();
    },
  };
}
