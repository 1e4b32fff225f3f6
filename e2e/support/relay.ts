import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A TCP relay to the servers that can stall a transfer partway. */
export interface Relay {
  /** The URL that the page or the service connects to. */
  readonly url: string;
  /** Call before the first connection. The first port that accepts a connection is used. */
  leadTo(ports: readonly number[]): void;
  /** Stalls the first connection that sends this many more bytes, until it ends. Resolves with its target port. */
  holdAfter(bytes: number): Promise<number>;
  close(): Promise<void>;
}

export async function startRelay(): Promise<Relay> {
  const sockets = new Set<Socket>();
  let ports: readonly number[] = [];
  let hold: { bytes: number; sent: Map<Socket, number>; onHeld: (port: number) => void } | null = null;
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
      let isHeld = false;
      // Keep reading: a socket that is not read never reports that it has closed.
      page.on('data', (bytes) => {
        if (isHeld) return;
        to.socket.write(bytes);
        if (hold === null) return;
        const sent = (hold.sent.get(page) ?? 0) + bytes.length;
        hold.sent.set(page, sent);
        if (sent < hold.bytes) return;
        isHeld = true;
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
    holdAfter: (bytes) => new Promise((onHeld) => (hold = { bytes, sent: new Map(), onHeld })),
    close: () => {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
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
