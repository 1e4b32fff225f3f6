import { createServer, type Server } from 'node:http';
import { err, ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';

export interface Listening {
  readonly server: Server;
  readonly port: number;
}

/** Listens on loopback only, because every signed-in browser has all rights. `port` 0: any free one. */
export function listen(port: number): Promise<Result<Listening, StartFailure>> {
  const server = createServer();
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => resolve(err(explain(port, error))));
    server.listen(port, '127.0.0.1', () => {
      const address = server.address();
      resolve(ok({ server, port: typeof address === 'object' && address !== null ? address.port : port }));
    });
  });
}

function explain(port: number, { code, message }: NodeJS.ErrnoException): StartFailure {
  if (code === 'EADDRINUSE')
    return {
      problem: `Port ${String(port)} is in use.`,
      next: 'Stop the program that uses it, or choose another port with --port.',
    };
  return {
    problem: `Cannot listen on port ${String(port)}: ${message}.`,
    next: 'Choose a port above 1023 with --port.',
  };
}
