import { createServer, request as ask, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';

/** A reverse proxy in front of the console's own web server, which serves only localhost. */
export interface Front {
  /** Has no trailing slash. */
  readonly url: string;
  /** Call before the first request. The target is set late because the servers need the page's origin first. */
  leadTo(url: string): void;
  close(): Promise<void>;
}

/**
 * Serves the console under another host name, like a company web server: over HTTP, or HTTPS if given a certificate.
 * @param host a name that the browser is configured to resolve to this machine
 */
export async function startFront(
  host: string,
  certificate?: { readonly cert: string; readonly key: string },
): Promise<Front> {
  let target = '';
  const pass: RequestListener = (incoming, outgoing) => {
    ask(`${target}${incoming.url ?? '/'}`, { headers: { accept: incoming.headers.accept ?? '*/*' } }, (answer) => {
      outgoing.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(outgoing);
    }).end();
  };
  const server = certificate === undefined ? createServer(pass) : createSecureServer(certificate, pass);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return {
    url: `${certificate === undefined ? 'http' : 'https'}://${host}:${String(port)}`,
    leadTo: (url) => {
      target = url;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => {
          resolve();
        });
      }),
  };
}
