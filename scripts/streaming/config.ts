import type { ServerPorts } from '#scripts/cluster/ports.ts';
import type { StreamingServer } from './server.ts';

/** As in the server's configuration; 0 means unlimited. */
export interface ChannelLimits {
  max_msgs?: number;
  max_bytes?: number;
  /** Such as `24h`. */
  max_age?: string;
  max_subs?: number;
  max_inactivity?: string;
}

export type StoreLimits = ChannelLimits & { max_channels?: number; channels?: Record<string, ChannelLimits> };

export interface StreamingOptions {
  /** Path of nats-streaming-server. */
  binary: string;
  /** For releases such as 0.16, without server names, accounts or a WebSocket listener. */
  isEarly?: boolean;
  /** Defaults to `test-cluster`. */
  clusterId?: string;
  /** Defaults to `_STAN.discover`. */
  discoverPrefix?: string;
  /** Defaults to the server's own. */
  storeLimits?: StoreLimits;
  /** Lines added to the `streaming` block, such as `file { slice_max_msgs: 100 }`. */
  streamingConfig?: string;
  /** Lines added at the top level. */
  extraConfig?: string;
  /**
   * An external nats-server, with its credentials if any. The streaming servers then embed none, and nothing listens
   * at their `url` and `wsUrl`.
   */
  natsUrl?: string;
  /** False: the embedded servers do not connect to each other. */
  routes?: boolean;
  /** False: nothing listens at `wsUrl`. */
  websocket?: boolean;
  /** Origins from which a page may connect; defaults to any. */
  allowedOrigins?: string[];
  /** Preferred for the first server, and incremented for the others. */
  ports?: Partial<ServerPorts>;
  /** For stores, configuration and logs; kept afterwards. Defaults to a temporary folder. */
  dir?: string;
}

export interface StreamingConfig {
  options: StreamingOptions;
  clusterId: string;
  servers: readonly StreamingServer[];
  /** By user. */
  passwords: Record<'streaming' | 'console', string>;
}

/** Generates the configuration of one server, which listens on 127.0.0.1 only. */
export function streamingConfig(server: StreamingServer, config: StreamingConfig): string {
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

function embedded({ name, ports }: StreamingServer, { options, clusterId, servers, passwords }: StreamingConfig) {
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

/** @returns JSON, which is valid configuration syntax */
const quote = (value: unknown): string => JSON.stringify(value);
