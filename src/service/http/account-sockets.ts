import * as v from 'valibot';
import type { WebSocket } from 'ws';
import { tenantLimits } from '#contract/limits.ts';
import type { DurationMs } from '#domain/base/time.ts';

const checkEvery: DurationMs = 100;

/** `ws` has no public way to tell the size of an unfinished message: as announced, and as unpacked so far. */
const receiving = v.object({ _receiver: v.object({ _totalPayloadLength: v.number(), _messageLength: v.number() }) });

/** A tenant can open more pages, so what their sockets hold is limited for the whole account. */
export class AccountSockets {
  readonly #sockets = new Set<WebSocket>();
  #timer: NodeJS.Timeout | undefined;

  constructor(private readonly limits: Readonly<Record<'unreadBytes' | 'arrivingBytes', number>> = tenantLimits) {}

  add(socket: WebSocket): void {
    if (this.#sockets.size === 0)
      this.#timer = setInterval(() => this.#shed(arrivingBytes, this.limits.arrivingBytes), checkEvery).unref();
    this.#sockets.add(socket);
    socket.on('close', () => {
      this.#sockets.delete(socket);
      if (this.#sockets.size === 0) clearInterval(this.#timer);
    });
  }

  shedUnread(): void {
    this.#shed(({ bufferedAmount }) => bufferedAmount, this.limits.unreadBytes);
  }

  /** Cuts off those that hold the most, until the rest is within the limit. */
  #shed(bytesOf: (socket: WebSocket) => number, limit: number): void {
    const open = [...this.#sockets].filter((socket) => socket.readyState === socket.OPEN);
    const holders = open.map((socket) => ({ socket, bytes: bytesOf(socket) }));
    let sum = 0;
    for (const { socket, bytes } of holders.sort((one, other) => one.bytes - other.bytes)) {
      sum += bytes;
      if (sum > limit) socket.terminate();
    }
  }
}

function arrivingBytes(socket: WebSocket): number {
  if (!v.is(receiving, socket)) return 0;
  return Math.max(socket._receiver._totalPayloadLength, socket._receiver._messageLength);
}
