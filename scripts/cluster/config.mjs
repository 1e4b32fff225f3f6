// @ts-check
/** @typedef {import('./server.mjs').Server} Server */

/** @typedef {{ certFile: string, keyFile: string }} Certificate paths of PEM files */

/**
 * @typedef {object} ClientTls TLS on the client port
 * @property {{ caFile: string, server: Certificate, client: Certificate }} certificates see `makeCertificates`
 * @property {boolean} [verify] clients must present a certificate from the same CA
 * @property {boolean} [handshakeFirst] the handshake comes before the server's INFO
 */

/**
 * @typedef {object} ServerConfig
 * @property {Server} server
 * @property {readonly Server[]} others all servers, this one included
 * @property {readonly string[]} clusters names; multiple clusters are joined by gateways
 * @property {import('./accounts.mjs').Logins} logins credentials that a leaf node uses to bind accounts
 * @property {string[]} allowedOrigins origins from which a page may connect
 * @property {import('./routes.mjs').RouteAddresses | undefined} [routes] set if each route has its own address
 * @property {Certificate | undefined} [certificate] for the WebSocket listener; unencrypted by default
 * @property {boolean | undefined} [websocket] false: no WebSocket listener
 * @property {ClientTls | undefined} [clientTls]
 * @property {readonly number[] | undefined} [leafRelayPorts] where a leaf node connects instead of to the hub, which then hides its own addresses
 * @property {string | undefined} [extra] additional top-level lines
 * @property {string | undefined} [jetstream] additional lines for the `jetstream` block
 */

/**
 * Generates the configuration of one server, which listens on 127.0.0.1 only.
 * @param {ServerConfig} config
 * @returns {string}
 */
export function serverConfig(config) {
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

/** @param {ServerConfig} config */
const websocket = ({ server, certificate, allowedOrigins }) => `websocket {
  listen: "127.0.0.1:${server.ports.websocket}"
  ${certificate === undefined ? 'no_tls: true' : tls(certificate)}
  compression: true
  allowed_origins: ${quote(allowedOrigins)}
}
`;

/** @param {ClientTls} clientTls */
const clientPortTls = ({ certificates, verify, handshakeFirst }) => `tls {
  cert_file: ${quote(certificates.server.certFile)}
  key_file: ${quote(certificates.server.keyFile)}
  timeout: 10
${verify ? `  ca_file: ${quote(certificates.caFile)}\n  verify: true\n` : ''}\
${handshakeFirst ? '  handshake_first: true\n' : ''}\
}
`;

/** @param {Certificate} certificate */
const tls = ({ certFile, keyFile }) => `tls { cert_file: ${quote(certFile)}, key_file: ${quote(keyFile)} }`;

/** @param {ServerConfig} config */
const cluster = ({ server, others, routes }) => `cluster {
  name: ${quote(server.place.cluster)}
  listen: "127.0.0.1:${server.ports.route}"
${routes === undefined ? '' : `  advertise: ${quote(routes.advertise)}\n`}\
  routes: ${quote(routes?.urls ?? urls(others, server.place.cluster, 'route'))}
}
`;

/**
 * Lists all clusters, including the server's own. A server of an unlisted cluster is not rejected; it is discovered by
 * gossip.
 * @param {ServerConfig} config
 */
const gateways = ({ server, others, clusters }) => `gateway {
  name: ${quote(server.place.cluster)}
  listen: "127.0.0.1:${server.ports.gateway}"
  gateways: [
${clusters.map((name) => `    { name: ${quote(name)}, urls: ${quote(urls(others, name, 'gateway'))} }`).join('\n')}
  ]
}
`;

/** nats-server 2.11 names its own listener despite `no_advertise`. A closed port keeps a leaf node from bypassing its relays. */
const hiddenListener = '  no_advertise: true\n  advertise: "127.0.0.1:1"\n';

/** @param {ServerConfig} config */
const leafListener = ({ server, leafRelayPorts }) =>
  `leafnodes {\n  listen: "127.0.0.1:${server.ports.leaf}"\n${leafRelayPorts ? hiddenListener : ''}}\n`;

/**
 * The leaf node connects to any server of the first cluster. It shares the system account, which makes it visible, and
 * `APP`, whose streams can then be replicated between the domains.
 * @param {ServerConfig} config
 */
function leafRemotes({ others, clusters: [hub = ''], logins, leafRelayPorts }) {
  const hubs = leafRelayPorts?.map((port) => `nats://127.0.0.1:${port}`) ?? urls(others, hub, 'leaf');
  const bound = { $SYS: logins.admin, APP: logins.app };
  const remotes = Object.entries(bound).map(([account, { user, password }]) => {
    const places = hubs.map((url) => url.replace('//', `//${user}:${password}@`));
    return `    { urls: ${quote(places)}, account: ${quote(account)} }`;
  });
  return `leafnodes {\n  remotes: [\n${remotes.join('\n')}\n  ]\n}\n`;
}

/**
 * @param {readonly Server[]} servers
 * @param {string} clusterName
 * @param {'route' | 'gateway' | 'leaf'} kind
 */
const urls = (servers, clusterName, kind) =>
  servers.filter(({ place }) => place.cluster === clusterName).map(({ ports }) => `nats://127.0.0.1:${ports[kind]}`);

/** @param {unknown} value @returns {string} JSON, which is valid configuration syntax */
const quote = (value) => JSON.stringify(value);
