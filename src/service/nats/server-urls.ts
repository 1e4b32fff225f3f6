import { isIPv6 } from 'node:net';
import { splitUserInfo, urlSecret, type SharedSecret } from '#domain/session/access/credentials.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { parseUrl } from '#transport/address.ts';
import type { StartFailure } from '#service/failure.ts';

/** Where the `nats` CLI connects if no server is named. */
export const defaultServer = '127.0.0.1';

const defaultPorts: Readonly<Record<string, number>> = { 'nats:': 4222, 'tls:': 4222, 'ws:': 80, 'wss:': 443 };

export interface ServerAddress {
  /** Normalised, with a port and without credentials. */
  readonly url: string;
  /** Without the brackets of IPv6. */
  readonly host: string;
  readonly port: number;
  /** Host and port, which identify a listener whatever the scheme. */
  readonly listener: string;
  readonly path: string;
  readonly isWebSocket: boolean;
  /** The scheme demands TLS. */
  readonly isSecure: boolean;
}

export interface ServerUrls {
  readonly addresses: readonly [ServerAddress, ...ServerAddress[]];
  /** What stood before the `@`. */
  readonly secret: SharedSecret | null;
}

/** Parses a URL without credentials, or a bare host with or without a port. `null`: it is neither. */
export function serverAddress(text: string): ServerAddress | null {
  const url = parseUrl(text.includes('://') ? text : `nats://${isIPv6(text) ? `[${text}]` : text}`);
  const defaultPort = url === null ? undefined : defaultPorts[url.protocol];
  if (url === null || defaultPort === undefined || url.hostname === '' || url.port === '0') return null;
  const isWebSocket = url.protocol.startsWith('ws');
  const path = url.pathname === '/' ? '' : url.pathname;
  if (`${url.username}${url.password}${url.search}${url.hash}${isWebSocket ? '' : path}` !== '') return null;
  const port = url.port === '' ? defaultPort : Number(url.port);
  const hostname = url.hostname.toLowerCase();
  const listener = `${hostname}:${port}`;
  const isSecure = url.protocol === 'tls:' || url.protocol === 'wss:';
  const host = hostname.replaceAll(/[[\]]/g, '');
  return { url: `${url.protocol}//${listener}${path}`, host, port, listener, path, isWebSocket, isSecure };
}

/**
 * Parses a list with commas. Messages never quote it: a mistyped URL may have a password anywhere.
 * @param source names the list in messages, such as "--server"
 */
export function serverUrls(list: string, source: string): Result<ServerUrls, StartFailure> {
  const texts = list.split(',').map((text) => text.trim());
  const addresses: ServerAddress[] = [];
  const userInfos = new Set<string>();
  for (const text of texts.filter((one) => one !== '')) {
    const { url, userInfo } = splitUserInfo(text);
    const address = serverAddress(url);
    if (address === null)
      return invalid(`URL ${addresses.length + 1} of ${source} is not the address of a NATS server.`);
    addresses.push(address);
    if (userInfo) userInfos.add(userInfo);
  }
  const [first, ...others] = addresses;
  if (first === undefined) return invalid(`There is no URL in ${source}.`);
  const [userInfo, ...differing] = userInfos;
  if (differing.length > 0) {
    return err({
      problem: `The URLs of ${source} contain different credentials.`,
      next: 'Use the same user for all servers.',
    });
  }
  return ok({ addresses: [first, ...others], secret: userInfo === undefined ? null : urlSecret(userInfo) });
}

function invalid(problem: string) {
  return err({
    problem,
    next: 'Write it like nats://HOST:4222, or with tls://, ws:// or wss://. Separate several with commas.',
  });
}
