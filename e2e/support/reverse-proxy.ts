import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { createServer } from 'node:https';
import { connect, type AddressInfo, type Socket } from 'node:net';

export interface ReverseProxy {
  readonly port: number;
  /** The headers that it sets on each request. `null`: its own session has ended, and it redirects to its sign-in. */
  identity: Readonly<Record<string, string>> | null;
  close(): void;
}

/** Ends TLS in front of a service on this machine, and passes on requests and sockets with their host and path. */
export async function startReverseProxy(
  target: number,
  { certFile, keyFile }: { readonly certFile: string; readonly keyFile: string },
): Promise<ReverseProxy> {
  const connections = new Set<Socket>();
  const headersOf = ({ headers }: IncomingMessage): OutgoingHttpHeaders => ({ ...headers, ...proxy.identity });
  const server = createServer({ cert: readFileSync(certFile), key: readFileSync(keyFile) }, (incoming, outgoing) => {
    if (proxy.identity === null) {
      outgoing.writeHead(302, { location: '/sso' }).end();
      return;
    }
    const { method, url: path } = incoming;
    const passed = request({
      host: '127.0.0.1',
      port: target,
      method,
      path,
      headers: headersOf(incoming),
      agent: false,
    });
    passed.on('response', (reply) => reply.pipe(outgoing.writeHead(reply.statusCode ?? 502, reply.headers)));
    incoming.pipe(passed).on('error', () => outgoing.destroy());
  });
  server.on('connection', (connection: Socket) => connections.add(connection));
  server.on('upgrade', (incoming, client) => {
    client.on('error', () => client.destroy());
    if (proxy.identity === null) {
      client.end('HTTP/1.1 302 Found\r\nLocation: /sso\r\n\r\n');
      return;
    }
    const lines = Object.entries(headersOf(incoming)).map(([name, value]) => `${name}: ${String(value)}\r\n`);
    const service = connect(target, '127.0.0.1').on('error', () => client.destroy());
    service.write(`GET ${incoming.url ?? ''} HTTP/1.1\r\n${lines.join('')}\r\n`);
    client.on('close', () => service.destroy());
    client.pipe(service).pipe(client);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy: ReverseProxy = {
    port: (server.address() as AddressInfo).port,
    identity: {},
    close() {
      server.close();
      for (const connection of connections) connection.destroy();
    },
  };
  return proxy;
}
