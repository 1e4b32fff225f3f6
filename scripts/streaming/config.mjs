// @ts-check
/**
 * @typedef {object} ChannelLimits as in the server's configuration; 0 means unlimited
 * @property {number} [max_msgs]
 * @property {number} [max_bytes]
 * @property {string} [max_age] such as `24h`
 * @property {number} [max_subs]
 * @property {string} [max_inactivity]
 */

/** @typedef {ChannelLimits & { max_channels?: number, channels?: Record<string, ChannelLimits> }} StoreLimits */

/**
 * @typedef {object} StreamingOptions
 * @property {string} binary path of nats-streaming-server
 * @property {boolean} [isEarly] for releases such as 0.16, without server names, accounts or a WebSocket listener
 * @property {string} [clusterId] defaults to `test-cluster`
 * @property {string} [discoverPrefix] defaults to `_STAN.discover`
 * @property {StoreLimits} [storeLimits] defaults to the server's own
 * @property {string} [streamingConfig] lines added to the `streaming` block, such as `file { slice_max_msgs: 100 }`
 * @property {string} [extraConfig] lines added at the top level
 * @property {string} [natsUrl] an external nats-server, with its credentials if any. The streaming servers then embed
 *   none, and nothing listens at their `url` and `wsUrl`
 * @property {boolean} [routes] false: the embedded servers do not connect to each other
 * @property {boolean} [websocket] false: nothing listens at `wsUrl`
 * @property {string[]} [allowedOrigins] origins from which a page may connect; defaults to any
 * @property {Partial<import('../cluster/ports.mjs').ServerPorts>} [ports] preferred for the first server, and
 *   incremented for the others
 * @property {string} [dir] for stores, configuration and logs; kept afterwards. Defaults to a temporary folder
 */

/** @typedef {import('./server.mjs').StreamingServer} StreamingServer */

/**
 * @typedef {object} StreamingConfig
 * @property {StreamingOptions} options
 * @property {string} clusterId
 * @property {readonly StreamingServer[]} servers
 * @property {Record<'streaming' | 'console', string>} passwords by user
 */

/**
 * Generates the configuration of one server, which listens on 127.0.0.1 only.
 * @param {StreamingServer} server
 * @param {StreamingConfig} config
 * @returns {string}
 */
export function streamingConfig(server, config) {
  const { options, clusterId, passwords } = config;
  const { natsUrl, storeLimits = {}, streamingConfig: lines = '', extraConfig = '' } = options;
  const { group, patterns, store } = server.role;
  const channels = patterns && Object.fromEntries(patterns.map((one) => [one, storeLimits.channels?.[one] ?? {}]));
  // An early streaming server signs in as the only user of its NATS server.
  const signIn = options.isEarly ? '' : `username: streaming, password: ${quote(passwords.streaming)}`;
  return `http: "127.0.0.1:${server.ports.monitor}"
${natsUrl === undefined ? embedded(server, config) : ''}
streaming {
  id: ${quote(clusterId)}
  store: file
  dir: ${quote(store)}
  ${natsUrl === undefined ? signIn : `nats_server: ${quote(natsUrl)}`}
  ${group === undefined ? '' : `ft_group_name: ${quote(group)}`}
  ${options.discoverPrefix === undefined ? '' : `discover_prefix: ${quote(options.discoverPrefix)}`}
  partitioning: ${patterns !== undefined}
  store_limits: ${JSON.stringify({ ...storeLimits, ...(channels && { channels }) }, null, 2)}
  ${lines}
}
${extraConfig}
`;
}

/** @param {StreamingServer} server @param {StreamingConfig} config */
function embedded({ name, ports }, { options, clusterId, servers, passwords }) {
  const users = Object.entries(passwords).map(([user, password]) => ({ user, password }));
  const websocket = `websocket {
  listen: "127.0.0.1:${ports.websocket}"
  no_tls: true
  allowed_origins: ${quote(options.allowedOrigins ?? [])}
}`;
  const cluster = `cluster {
  ${options.isEarly ? '' : `name: ${quote(clusterId)}`}
  listen: "127.0.0.1:${ports.route}"
  routes: ${quote(servers.map((other) => `nats://127.0.0.1:${other.ports.route}`))}
}`;
  const listeners = `listen: "127.0.0.1:${ports.client}"\n${options.routes === false ? '' : cluster}`;
  if (options.isEarly) return `${listeners}\nauthorization { user: console, password: ${quote(passwords.console)} }`;
  return `server_name: ${quote(name)}
${listeners}
${options.websocket === false ? '' : websocket}
accounts {
  STAN { users: ${quote(users)} }
  SYS {}
}
system_account: SYS`;
}

/** @param {unknown} value @returns {string} JSON, which is valid configuration syntax */
const quote = (value) => JSON.stringify(value);
