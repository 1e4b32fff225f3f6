import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A TCP relay to the servers that can stall a transfer partway. */
export interface Relay {
  /** The URL that the page or the service connects to. */
  readonly url: string;
  /** Call before the first connection. The first port that accepts a connection is used. */
  leadTo(ports: readonly number[]): void;
  /**
   * Stalls the first connection that sends this many more bytes, until it ends. Resolves with its target port.
   * `bytesPerSecond` still pass: without any, the sender soon gives the connection up.
   */
  holdAfter(bytes: number, bytesPerSecond?: number): Promise<number>;
  close(): Promise<void>;
}

interface Hold {
  readonly bytes: number;
  readonly bytesPerSecond: number;
  readonly sent: Map<Socket, number>;
  readonly onHeld: (port: number) => void;
}

export async function startRelay(): Promise<Relay> {
  const sockets = new Set<Socket>();
  let ports: readonly number[] = [];
  let hold: Hold | null = null;
  const keep = (socket: Socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
  };
  const server = createServer({ pauseOnConnect: true }, (page) => {
    keep(page);
    void firstOf(ports).then((to) => {
      if (to === null) {
        page.destroy();
        return;
      }
      keep(to.socket);
      to.socket.on('close', () => page.destroy());
      page.on('close', () => to.socket.destroy());
      to.socket.pipe(page);
      let enqueue: ((bytes: Buffer) => void) | null = null;
      // Keep reading: a socket that is not read never reports that it has closed.
      page.on('data', (bytes: Buffer) => {
        if (enqueue !== null) {
          enqueue(bytes);
          return;
        }
        to.socket.write(bytes);
        if (hold === null) return;
        const sent = (hold.sent.get(page) ?? 0) + bytes.length;
        hold.sent.set(page, sent);
        if (sent < hold.bytes) return;
        enqueue = trickleTo(to.socket, hold.bytesPerSecond);
        hold.onHeld(to.port);
        hold = null;
      });
      page.resume();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `ws://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    leadTo: (targets) => (ports = targets),
    holdAfter: (bytes, bytesPerSecond = 0) =>
      new Promise((onHeld) => (hold = { bytes, bytesPerSecond, sent: new Map(), onHeld })),
    close: () => {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
}

/** Returns a function that queues bytes, which are written at this rate until the socket closes. */
function trickleTo(socket: Socket, bytesPerSecond: number): (bytes: Buffer) => void {
  let queued = Buffer.alloc(0);
  const timer = setInterval(() => {
    socket.write(queued.subarray(0, bytesPerSecond / 10));
    queued = queued.subarray(bytesPerSecond / 10);
  }, 100);
  socket.once('close', () => clearInterval(timer));
  return (bytes) => void (queued = Buffer.concat([queued, bytes]));
}

async function firstOf(ports: readonly number[]) {
  for (const port of ports) {
    const socket = connect(port, '127.0.0.1');
    const isThere = await new Promise<boolean>((resolve) => {
      socket.once('connect', () => resolve(true));
      socket.once('error', () => resolve(false));
    });
    if (isThere) return { port, socket };
  }
  return null;
}
