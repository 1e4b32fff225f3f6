import type { Count, Limit } from '#domain/base/count.ts';
import type { AccountId, ClusterName, ConsumerName, ServerId, ServerName, StreamName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { MetaFacts } from './raft.ts';
import type { ServerInfo } from './server.ts';

/** `$SYS.REQ.SERVER.PING.IDZ` (2.10+): the cheapest liveness check, without the usual envelope. */
export interface IdzReply {
  readonly name: ServerName;
  readonly id: ServerId;
}

/** VARZ: what the summary replies lack. Hosts, ports and paths are left out on purpose. */
export interface VarzReply {
  readonly server: ServerInfo;
  readonly started: ServerMs;
  readonly configLoaded: ServerMs | null;
  /** 2.11+. Equal digests mean equal configuration text. */
  readonly configDigest: string | null;
  /** Bytes. */
  readonly maxPayload: Limit;
  readonly maxConnections: Limit;
  readonly connections: number;
  readonly slowConsumers: Count;
  readonly cores: number;
  /** Threads that the server may run at once; fewer than `cores` in a CPU-limited container. */
  readonly maxProcs: number | null;
  /** Bytes; 2.10+. `null`: no limit known. */
  readonly memoryLimit: Count | null;
  readonly systemAccount: AccountId | null;
  readonly meta: MetaFacts | null;
  /** The leaf node connections that it is configured to make. The addresses have no credentials. */
  readonly remotes?: readonly { readonly account: AccountId; readonly addresses: readonly string[] }[];
  /** The other clusters that its configuration names as gateways. */
  readonly gateways?: readonly ClusterName[];
  /** Client connections since the start. */
  readonly totalConnections: Count;
  /** How often a route, gateway or leaf node connection was a slow consumer; 2.10+. */
  readonly slowLinks: { readonly routes: Count; readonly gateways: Count; readonly leafs: Count } | null;
  /** How often a publisher was held back for a slow receiver; `null` if not reported. */
  readonly stalledClients: Count | null;
  /** The total time that operations have queued for the disk; `null` if not reported. */
  readonly diskWait: DurationMs | null;
  /** One for each listener with TLS; from 2.11.12 and 2.12.4. `block`: its name in the configuration file. */
  readonly certificates: readonly { readonly block: string; readonly notAfter: ServerMs }[];
  /** It has users of any kind, which does not rule out a `no_auth_user`. */
  readonly requiresAuth: boolean;
  /** The ports that it listens on, but for the monitoring port. */
  readonly listeners: readonly ListenerFacts[];
  /** The trusted operators whose JWTs have an expiry. */
  readonly expiringOperators: readonly { readonly name: string; readonly expires: ServerMs }[];
  /** `sync_interval`; `null` without JetStream, and before 2.10. */
  readonly syncInterval: DurationMs | 'always' | null;
  /** Settings that should be the same throughout a cluster, by their names in the configuration file. */
  readonly settings: ReadonlyMap<string, string>;
}

/** ROUTEZ. Servers hold several routes to each peer (a pool since 2.10): group by `remote`. */
export interface RoutezReply {
  readonly server: ServerInfo;
  readonly routes: readonly RouteFacts[];
}

export interface RouteFacts {
  readonly remoteId: ServerId;
  /** `null` on some servers before 2.10, which leave it empty. */
  readonly remote: ServerName | null;
  readonly rtt: DurationMs | null;
  /** Bytes waiting to be sent. */
  readonly pendingBytes: Count;
  readonly inMessages: Count;
  readonly outMessages: Count;
  /** Set for a route that carries one account only. */
  readonly account: AccountId | null;
  readonly compression: string | null;
}

/** GATEWAYZ. Inbound connections are spread across servers, and each lists only its own. */
export interface GatewayzReply {
  readonly server: ServerInfo;
  /** This server's cluster; `null` if it has no gateway. */
  readonly own: ClusterName | null;
  readonly outbound: readonly GatewayFacts[];
  readonly inbound: readonly GatewayFacts[];
}

/** One connection to another cluster; a cluster with several inbound connections has several rows. */
export interface GatewayFacts {
  readonly cluster: ClusterName;
  readonly configured: boolean;
  /** The id of the remote server, on all versions from 2.9.10 to 2.15.1 (the field is called `name`). */
  readonly remoteId: ServerId | null;
  readonly rtt: DurationMs | null;
  /** Bytes waiting to be sent. */
  readonly pendingBytes: Count;
}

/** LEAFZ. */
export interface LeafzReply {
  readonly server: ServerInfo;
  readonly leafs: readonly LeafFacts[];
}

export interface LeafFacts {
  /** Name of the remote server; not in 2.9. */
  readonly remote: ServerName | null;
  /** The bound account, by its name on this side. */
  readonly account: AccountId;
  /** This server is the leaf node of the connection (`true`), or its hub. Not in 2.9: `null`. */
  readonly spoke: boolean | null;
  readonly rtt: DurationMs | null;
  readonly inMessages: Count;
  readonly outMessages: Count;
  readonly subscriptions: number;
  /** 2.10+. */
  readonly compression: string | null;
}

/** ACCOUNTZ without details: names in configuration mode, public keys in operator mode. */
export interface AccountzReply {
  readonly server: ServerInfo;
  readonly systemAccount: AccountId | null;
  readonly accounts: readonly AccountId[];
}

/** HEALTHZ: a server's report on itself and on its assigned streams and consumers. */
export interface HealthzReply {
  readonly server: ServerInfo;
  readonly status: 'ok' | 'unavailable' | 'error' | 'unknown';
  /** Why it is not `ok`: every reason with `details` (2.10+), else the first one. */
  readonly errors: readonly HealthError[];
}

export interface HealthError {
  readonly account: AccountId | null;
  readonly stream: StreamName | null;
  readonly consumer: ConsumerName | null;
  /** The server's text. */
  readonly text: string;
}

/** CONNZ, one page. Contains no credentials. */
export interface ConnzReply {
  readonly server: ServerInfo;
  readonly total: number;
  readonly offset: number;
  readonly limit: number;
  readonly connections: readonly ConnectionFacts[];
}

export interface ConnectionFacts {
  readonly cid: number;
  /** The name that the client gave itself. */
  readonly name: string | null;
  /** `Client` or `Leafnode` */
  readonly kind: string | null;
  readonly type: string | null;
  readonly language: string | null;
  readonly version: string | null;
  readonly ip: string | null;
  readonly port: number | null;
  /** Requires the `auth` option, which is always set. `null`: the client never authenticated. */
  readonly account: AccountId | null;
  readonly user: string | null;
  /** The server reported a user that might be a credential. */
  readonly isUserWithheld: boolean;
  readonly started: ServerMs;
  readonly lastActive: ServerMs | null;
  readonly stopped: ServerMs | null;
  readonly reason: string | null;
  readonly rtt: DurationMs | null;
  readonly pendingBytes: Count;
  readonly inMessages: Count;
  readonly outMessages: Count;
  readonly inBytes: Count;
  readonly outBytes: Count;
  readonly subscriptions: number;
  /** Only if requested. */
  readonly subscribed?: readonly { readonly subject: string | null; readonly group: string | null }[];
}

/** What newer servers report as the user of a client that sent a token. */
export const redactedUser = '[REDACTED]';

/** `$SYS.REQ.USER.INFO` (2.10+): the current user, according to the connected server. */
export interface UserInfoReply {
  readonly server: ServerInfo | null;
  readonly user: string;
  readonly account: AccountId;
  /** Friendly names for an account and user identified by keys: in operator mode, from 2.12 on. */
  readonly accountName: string | null;
  readonly userName: string | null;
  /** `null`: everything is allowed. */
  readonly permissions: UserPermissions | null;
  /** Time until the credentials expire, as of the reply; `null` if they do not. */
  readonly expiresIn: DurationMs | null;
}

export interface UserPermissions {
  readonly publish: SubjectPermissions;
  readonly subscribe: SubjectPermissions;
}

export interface SubjectPermissions {
  /** `null`: everything that is not denied. */
  readonly allow: readonly string[] | null;
  readonly deny: readonly string[];
}

export interface ListenerFacts {
  /** Its block in the configuration file, or `client` for the main port. */
  readonly name: string;
  /** `null`: not reported. */
  readonly requiresTls: boolean | null;
  /** It signs clients in by a certificate or a cookie, so that they need to send no credentials. */
  readonly hasOtherSignIn: boolean;
  /** Reported for WebSocket and MQTT only. */
  readonly hasNoAuthUser: boolean;
}
