import { createServer, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { err, ok, type Result } from '#lib/result.ts';
import type { AccessSetup } from '#service/access/access-setup.ts';
import type { Watched } from '#service/access/watched.ts';
import type { StartFailure } from '#service/failure.ts';
import type { Certificate } from './certificate.ts';

export interface Listening {
  readonly server: Server;
  readonly port: number;
}

/** Whoever can reach the port can open connections, so none may stay for long without saying what it wants (ms). */
const timeouts = {
  handshakeTimeout: 10_000,
  headersTimeout: 10_000,
  requestTimeout: 300_000,
  connectionsCheckingInterval: 2000,
};
const idleTimeout = 300_000;
const maxConnections = 4096;
/** A proxy that signs people in passes on its cookie, tokens and groups, which can exceed Node's 16 KiB. */
const maxProxyHeaderBytes = 64 * 1024;

/** `port` 0: any free one. With a certificate, it serves HTTPS. */
export function listen(
  { address, certificate, identity }: Pick<AccessSetup, 'address' | 'certificate' | 'identity'>,
  port: number,
): Promise<Result<Listening, StartFailure>> {
  const options = { ...timeouts, ...(identity && { maxHeaderSize: maxProxyHeaderBytes }) };
  const server = certificate === null ? createServer(options) : secureServer(certificate, options);
  server.maxConnections = maxConnections;
  server.timeout = idleTimeout;
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => resolve(err(explain(address, port, error))));
    server.listen(port, address, () => {
      const bound = server.address();
      resolve(ok({ server, port: typeof bound === 'object' && bound !== null ? bound.port : port }));
    });
  });
}

/** Each new connection gets the newest certificate that is usable. */
function secureServer(certificate: Watched<Certificate>, options: typeof timeouts): Server {
  const server = createSecureServer(options);
  let used: Certificate | null = null;
  const renew = () => {
    const now = certificate();
    if (!now.ok || now.value === used) return;
    used = now.value;
    server.setSecureContext(used);
  };
  renew();
  return server.prependListener('connection', renew);
}

function explain(address: string, port: number, { code, message }: NodeJS.ErrnoException): StartFailure {
  if (code === 'EADDRINUSE')
    return {
      problem: `Port ${String(port)} is in use.`,
      next: 'Stop the program that uses it, or choose another port with --port.',
    };
  if (code === 'EADDRNOTAVAIL' || code === 'EAFNOSUPPORT')
    return { problem: `${address} is not an address of this machine.`, next: 'Choose another with --listen.' };
  return {
    problem: `Cannot listen on port ${String(port)}: ${message}.`,
    next: 'Choose a port above 1023 with --port.',
  };
}
