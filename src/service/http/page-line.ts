import type { WebSocket } from 'ws';
import { limitsOf, tenantLimits } from '../../contract/limits';
import type { Person } from '../../domain/session/access/roles';

/** While more than this waits to be sent (bytes), messages that are repeated every second are left out. */
const maxBacklog = 64 * 1024;

/** What a cluster can do with a page's socket. */
export interface PageLine {
  readonly send: (data: string | Uint8Array, isRepeated: boolean) => void;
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
  ofAccount?: Set<WebSocket>,
): PageLine {
  let untaken = 0;
  ofAccount?.add(socket);
  socket.on('close', end).on('close', () => ofAccount?.delete(socket));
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
    send(data, isRepeated) {
      if (socket.readyState !== socket.OPEN || (isRepeated && socket.bufferedAmount > maxBacklog)) return;
      if (socket.bufferedAmount > limitsOf(person).unreadBytes) socket.terminate();
      else socket.send(data);
      if (ofAccount && socket.bufferedAmount > maxBacklog) shedSlowest([...ofAccount]);
    },
    close(code, reason) {
      socket.close(code, reason);
      end();
    },
  };
}

/** A tenant can open more pages, so the limit is for all of them together. */
function shedSlowest(sockets: readonly WebSocket[]): void {
  const open = sockets.filter((socket) => socket.readyState === socket.OPEN);
  if (open.reduce((sum, { bufferedAmount }) => sum + bufferedAmount, 0) > tenantLimits.unreadBytes)
    open.toSorted((one, other) => other.bufferedAmount - one.bufferedAmount)[0]?.terminate();
}
