/** The fields of nats-server's monitoring endpoints that this folder reads. */

export interface Varz {
  server_id: string;
  server_name: string;
}

export interface Peer {
  name: string;
  current: boolean;
  offline?: boolean;
  /** Nanoseconds since the leader last saw the peer. */
  active: number;
}

export interface Jsz {
  config: { domain?: string };
  meta_cluster?: { leader?: string; replicas?: Peer[] };
}

export interface Routez {
  server_id: string;
  num_routes: number;
  routes: { remote_id: string; remote_name?: string }[];
}

export interface Gatewayz {
  outbound_gateways?: Record<string, object>;
}

export interface Leafz {
  leafnodes: number;
  leafs: { name: string; account: string }[] | null;
}
