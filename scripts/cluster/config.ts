import type { Logins } from './accounts.ts';
import type { RouteAddresses } from './routes.ts';
import type { Server } from './server.ts';

/** Paths of PEM files. */
export interface Certificate {
  certFile: string;
  keyFile: string;
}

/** TLS on the client port. */
export interface ClientTls {
  /** See `makeCertificates`. */
  certificates: { caFile: string; server: Certificate; client: Certificate };
  /** Clients must present a certificate from the same CA. */
  verify?: boolean;
  /** The handshake comes before the server's INFO. */
  handshakeFirst?: boolean;
}

export interface ServerConfig {
  server: Server;
  /** All servers, this one included. */
  others: readonly Server[];
  /** Names; multiple clusters are joined by gateways. */
  clusters: readonly string[];
  /** Credentials that a leaf node uses to bind accounts. */
  logins: Logins;
  /** Origins from which a page may connect. */
  allowedOrigins: string[];
  /** Set if each route has its own address. */
  routes?: RouteAddresses | undefined;
  /** For the WebSocket listener; unencrypted by default. */
  certificate?: Certificate | undefined;
  /** False: no WebSocket listener. */
  websocket?: boolean | undefined;
  clientTls?: ClientTls | undefined;
  /** Where a leaf node connects instead of to the hub, which then hides its own addresses. */
  leafRelayPorts?: readonly number[] | undefined;
  /** Additional top-level lines. */
  extra?: string | undefined;
  /** Additional lines for the `jetstream` block. */
  jetstream?: string | undefined;
}

/** Generates the configuration of one server, which listens on 127.0.0.1 only. */
export function serverConfig(config: ServerConfig): string {
  const { server, others, clientTls, extra = '', jetstream = '' } = config;
  const { ports, place } = server;
  const isLeaf = place.kind === 'leaf';
  const hasLeafs = others.some((other) => other.place.kind === 'leaf');
  return `server_name: ${quote(server.name)}
server_tags: ${quote(place.tags)}
listen: "127.0.0.1:${ports.client}"
http: "127.0.0.1:${ports.monitor}"
jetstream {
  store_dir: ${quote(server.dir)}
  max_memory_store: 268435456
  max_file_store: 2147483648
  ${place.domain === undefined ? '' : `domain: ${quote(place.domain)}`}
  ${jetstream}
}
${clientTls === undefined ? '' : clientPortTls(clientTls)}${config.websocket === false ? '' : websocket(config)}\
${{ leaf: leafRemotes, single: () => '', member: cluster }[place.kind](config)}${isLeaf && place.cluster !== server.name ? cluster(config) : ''}${!isLeaf && config.clusters.length > 1 ? gateways(config) : ''}${
    !isLeaf && hasLeafs ? leafListener(config) : ''
  }include ${quote(`../${isLeaf ? 'leaf-accounts.conf' : 'accounts.conf'}`)}
${extra}
`;
}

const websocket = ({ server, certificate, allowedOrigins }: ServerConfig) => `websocket {
  listen: "127.0.0.1:${server.ports.websocket}"
  ${certificate === undefined ? 'no_tls: true' : tls(certificate)}
  compression: true
  allowed_origins: ${quote(allowedOrigins)}
}
`;

const clientPortTls = ({ certificates, verify, handshakeFirst }: ClientTls) => `tls {
  cert_file: ${quote(certificates.server.certFile)}
  key_file: ${quote(certificates.server.keyFile)}
  timeout: 10
${verify ? `  ca_file: ${quote(certificates.caFile)}\n  verify: true\n` : ''}\
${handshakeFirst ? '  handshake_first: true\n' : ''}\
}
`;

const tls = ({ certFile, keyFile }: Certificate) =>
  `tls { cert_file: ${quote(certFile)}, key_file: ${quote(keyFile)} }`;

const cluster = ({ server, others, routes }: ServerConfig) => `cluster {
  name: ${quote(server.place.cluster)}
  listen: "127.0.0.1:${server.ports.route}"
${routes === undefined ? '' : `  advertise: ${quote(routes.advertise)}\n`}\
  routes: ${quote(routes?.urls ?? urls(others, server.place.cluster, 'route'))}
}
`;

/**
 * Lists all clusters, including the server's own. A server of an unlisted cluster is not rejected; it is discovered by
 * gossip.
 */
const gateways = ({ server, others, clusters }: ServerConfig) => `gateway {
  name: ${quote(server.place.cluster)}
  listen: "127.0.0.1:${server.ports.gateway}"
  gateways: [
${clusters.map((name) => `    { name: ${quote(name)}, urls: ${quote(urls(others, name, 'gateway'))} }`).join('\n')}
  ]
}
`;

/** nats-server 2.11 names its own listener despite `no_advertise`. A closed port keeps a leaf node from bypassing its relays. */
const hiddenListener = '  no_advertise: true\n  advertise: "127.0.0.1:1"\n';

const leafListener = ({ server, leafRelayPorts }: ServerConfig) =>
  `leafnodes {\n  listen: "127.0.0.1:${server.ports.leaf}"\n${leafRelayPorts ? hiddenListener : ''}}\n`;

/**
 * The leaf node connects to any server of the first cluster. It shares the system account, which makes it visible, and
 * `APP`, whose streams can then be replicated between the domains.
 */
function leafRemotes({ others, clusters: [hub = ''], logins, leafRelayPorts }: ServerConfig) {
  const hubs = leafRelayPorts?.map((port) => `nats://127.0.0.1:${port}`) ?? urls(others, hub, 'leaf');
  const bound = { $SYS: logins.admin, APP: logins.app };
  const remotes = Object.entries(bound).map(([account, { user, password }]) => {
    const places = hubs.map((url) => url.replace('//', `//${user}:${password}@`));
    return `    { urls: ${quote(places)}, account: ${quote(account)} }`;
  });
  return `leafnodes {\n  remotes: [\n${remotes.join('\n')}\n  ]\n}\n`;
}

const urls = (servers: readonly Server[], clusterName: string, kind: 'route' | 'gateway' | 'leaf') =>
  servers.filter(({ place }) => place.cluster === clusterName).map(({ ports }) => `nats://127.0.0.1:${ports[kind]}`);

/** @returns JSON, which is valid configuration syntax */
const quote = (value: unknown): string => JSON.stringify(value);
