import { lookup, type LookupAddress } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { checkServerIdentity, type ConnectionOptions } from 'node:tls';
import type { ServerAddress } from './server-urls.ts';
import type { SocketFault } from './socket-fault.ts';
import type { TlsFiles } from './tls-files.ts';

/** The bytes of the NATS protocol to and from one server, over TCP or WebSocket. */
export interface ByteChannel {
  /** Takes over the bytes. */
  send(bytes: Uint8Array): void;
  /** Ends the channel at once. */
  close(): void;
  /** The best explanation if the dial's time runs out now. */
  stalled(): SocketFault;
}

export interface ChannelEvents {
  /** @param isEncrypted whether everything sent from now on is */
  opened(isEncrypted: boolean): void;
  /** Starts with the server's INFO. Keeps none of the bytes. Returns the size of the messages that they complete. */
  received(bytes: Uint8Array): number;
  /** May be called more than once; the first call counts. `null`: the other side closed. */
  ended(fault: SocketFault | null): void;
}

/** How to reach one server. */
export interface ChannelRoute {
  readonly address: ServerAddress;
  /** Without TLS, nothing may be sent. */
  readonly needsTls: boolean;
  readonly tlsFirst: boolean;
  readonly tls: TlsFiles;
  /** The server's certificate must be valid for one of these. */
  readonly names: readonly string[];
  readonly isBulk?: boolean;
}

/** Node gives up on each address of a host after 250 ms by default, which is too soon for a distant one. */
export function tcpOptions({ address: { host, port } }: ChannelRoute) {
  return { host, port, noDelay: true, autoSelectFamilyAttemptTimeout: 1500, lookup: lookUpInAnyOrder };
}

/** A name may stand for all servers. A frozen one accepts connections, so it must not come first at every dial. */
const lookUpInAnyOrder: LookupFunction = (host, options, done) => {
  lookup(host, options, (error, found, family) => done(error, Array.isArray(found) ? rotated(found) : found, family));
};

/** Begins with any address of the family that the resolver prefers. */
function rotated(addresses: readonly LookupAddress[]): LookupAddress[] {
  const preferred = addresses.filter(({ family }) => family === addresses[0]?.family);
  return [...new Set([...preferred.slice(Math.floor(Math.random() * preferred.length)), ...addresses])];
}

export function tlsOptions({ tls, names }: Pick<ChannelRoute, 'tls' | 'names'>): ConnectionOptions {
  const servername = names.find((name) => isIP(name) === 0);
  return {
    secureContext: tls.secureContext(),
    ...(servername === undefined ? {} : { servername }),
    // Explicit, so that no variable of the environment turns it off.
    rejectUnauthorized: true,
    checkServerIdentity: (_host, certificate) => {
      const errors = names.map((name) => checkServerIdentity(name, certificate));
      return errors.includes(undefined) ? undefined : errors[0];
    },
  };
}
