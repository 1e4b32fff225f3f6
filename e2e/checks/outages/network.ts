import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A browser's whole network, as a SOCKS5 relay to the ports of 127.0.0.1. */
export interface Network {
  readonly proxy: { readonly server: string };
  /** From now on nothing arrives, and nothing fails either. */
  cut(): void;
  /** Connections that were open meanwhile are lost. */
  mend(): void;
  close(): void;
}

export async function startNetwork(): Promise<Network> {
  const sockets = new Set<Socket>();
  let isCut = false;
  const keep = (socket: Socket) => {
    sockets.add(socket);
    return socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
  };
  const pass = (from: Socket, to: Socket) => {
    from.on('data', (bytes) => isCut || to.write(bytes)).on('close', () => isCut || to.end());
  };
  const server = createServer((browser) => {
    keep(browser).once('data', () => {
      browser.write(Uint8Array.of(5, 0));
      browser.once('data', (request: Buffer) => {
        if (isCut) return;
        const target = keep(connect(request.readUInt16BE(request.length - 2), '127.0.0.1'));
        target.once('connect', () => browser.write(Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0)));
        pass(browser, target);
        pass(target, browser);
      });
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const mend = () => {
    for (const socket of sockets) socket.destroy();
    isCut = false;
  };
  return {
    proxy: { server: `socks5://127.0.0.1:${String((server.address() as AddressInfo).port)}` },
    cut: () => (isCut = true),
    mend,
    close: () => {
      mend();
      server.close();
    },
  };
}
