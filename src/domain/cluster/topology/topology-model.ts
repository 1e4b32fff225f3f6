import type { Count } from '#domain/base/count.ts';
import type { AccountId, ClusterName, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { HealthMark, Presence } from '#domain/cluster/model/cluster-model.ts';

/** How servers are connected: routes within a cluster, gateways between clusters, and leaf nodes attached to a hub. */
export interface TopologyModel {
  readonly clusters: readonly TopologyCluster[];
  /** Sorted naturally by cluster, then by name. */
  readonly servers: readonly TopologyServer[];
  /** Routes, then gateways, then leaf nodes. */
  readonly links: readonly TopologyLink[];
}

export interface TopologyCluster {
  /** `null`: servers whose cluster is unknown. */
  readonly name: ClusterName | null;
  /**
   * `leaf`: its servers attach to a hub; a leaf node without a cluster forms one under its own name. `outside`: known
   * only from other servers' gateways; its servers are outside this system account.
   */
  readonly kind: 'core' | 'leaf' | 'outside';
  readonly servers: readonly ServerName[];
}

export interface TopologyServer {
  readonly name: ServerName;
  readonly cluster: ClusterName | null;
  /** `null`: known only from other servers' links. It may be healthy, but does not respond to this system account. */
  readonly presence: Presence | null;
  readonly mark: HealthMark;
  /** When its latest route, gateway and leaf node reports were received; `null` unless all three are fresh. */
  readonly asOf: LocalMs | null;
}

export type LinkKind = 'route' | 'gateway' | 'leaf';

/**
 * One end's view of a link. `listed`: it has the connection. `absent`: it responds and has none. `silent`: it is not
 * responding. `untold`: its report is missing, stale, from another run, or undecodable. `outside`: it is outside this
 * system account.
 */
export type LinkEndStatus = 'listed' | 'absent' | 'silent' | 'untold' | 'outside';

/**
 * The combined view of both ends. `both`: each lists the link. `oneEnd`: one lists it, the other cannot be polled.
 * `oneWay`: one lists it, the other responds and does not. `missing`: both respond, neither lists it. `ended`: one
 * responds and does not list it, the other is not responding. `unknown`: no data.
 */
export type TopologyLinkState = 'both' | 'oneEnd' | 'oneWay' | 'missing' | 'ended' | 'unknown';

/** All connections of one kind between two servers; a pool counts as one link. */
export interface TopologyLink {
  /** Stable and unique; opaque. */
  readonly key: string;
  readonly kind: LinkKind;
  /** Route: the first by name. Gateway: the one that dialled. Leaf: the leaf node. */
  readonly from: ServerName;
  /** `null` if the remote end is unnamed, as for 2.9 leaf connections and missing gateways. */
  readonly to: ServerName | null;
  /** The clusters of the ends; `null` if not reported. */
  readonly fromCluster: ClusterName | null;
  readonly toCluster: ClusterName | null;
  /** The status of the {@link from} end and of the other one. */
  readonly endStatuses: readonly [LinkEndStatus, LinkEndStatus];
  readonly state: TopologyLinkState;
  readonly mark: HealthMark;
  /** Connections shared by all accounts (a route's pool), by the end that counts more. */
  readonly connections: number;
  /** Accounts with a dedicated connection (route), or bound accounts (leaf). Sorted. */
  readonly accounts: readonly AccountId[];
  /** The lower median over all connections and both ends; `null` without measurements. */
  readonly rtt: DurationMs | null;
  /** The largest of those measurements. */
  readonly slowest: DurationMs | null;
  /**
   * The usual round-trip time of comparable links, if this one is much slower (see `outliers.ts`); otherwise `null`.
   */
  readonly outlier: DurationMs | null;
  /** Bytes waiting to be sent, at both ends. */
  readonly pendingBytes: Count;
  readonly compression: string | null;
}
