import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A TCP relay to the servers that can stall a transfer partway. */
export interface Relay {
  /** The URL that the page connects to. */
  readonly url: string;
  /** Call before the first connection. The first port that accepts a connection is used. */
  leadTo(ports: readonly number[]): void;
  /** Forwards only this many more bytes from the page until its connection ends. Resolves with the target port at the limit. */
  holdAfter(bytes: number): Promise<number>;
  close(): Promise<void>;
}

export async function startRelay(): Promise<Relay> {
  const sockets = new Set<Socket>();
  const state: { ports: readonly number[]; left: number; held: (port: number) => void } = {
    ports: [],
    left: Infinity,
    held: () => undefined,
  };
  const keep = (socket: Socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
  };
  const server = createServer({ pauseOnConnect: true }, (page) => {
    keep(page);
    void firstOf(state.ports).then((to) => {
      if (to === null) {
        page.destroy();
        return;
      }
      keep(to.socket);
      to.socket.on('close', () => page.destroy());
      page.on('close', () => {
        to.socket.destroy();
        state.left = Infinity;
      });
      to.socket.pipe(page);
      // Keep reading: a socket that is not read never reports that it has closed.
      page.on('data', (bytes) => {
        if (state.left <= 0) return;
        to.socket.write(bytes);
        state.left -= bytes.length;
        if (state.left <= 0) state.held(to.port);
      });
      page.resume();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `ws://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    leadTo: (ports) => (state.ports = ports),
    holdAfter: (bytes) => {
      state.left = bytes;
      return new Promise((resolve) => (state.held = resolve));
    },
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
