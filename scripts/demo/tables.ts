/** The types of the tables that say what a cluster holds and what its clients do. They use the JetStream API's field names. */

/** The login of the account ORDERS or APP. */
export type Account = 'orders' | 'app';
type StreamConfig = Record<string, unknown> & { name: string };
export type ConsumerConfig = Record<string, unknown> & { durable_name: string };
export interface DemoStream {
  account: Account;
  config: StreamConfig;
  consumers?: ConsumerConfig[];
}
/** Their names; they are in APP. */
export interface Buckets {
  keyValue: readonly string[];
  objects: readonly string[];
}

export interface Publishing {
  account: Account;
  subject: string;
  /** Messages per second. */
  rate: number;
  /** Of the next message's body. */
  fields?: () => object;
}

/** Of a durable pull consumer. */
export interface Reading {
  account: Account;
  stream: string;
  consumer: string;
  rate: number;
}

/**
 * A reader whose consumer lasts only as long as the client. An `ephemeral` consumer is named by the server, and an
 * `ordered` one is what client libraries create for watchers.
 */
export interface Watching {
  account: Account;
  stream: string;
  kind: 'ephemeral' | 'ordered';
  rate: number;
}

/** What the leaf nodes hold and publish, by their domains, and what the hub copies from them. */
export interface Sites {
  streamsAt: (domain: string) => DemoStream[];
  trafficAt: (domain: string) => readonly Publishing[];
  copiesOf: (domains: readonly string[]) => DemoStream[];
}

export interface Assets {
  streams: DemoStream[];
  buckets?: Buckets;
  /** If there are leaf nodes. */
  sites?: Sites;
}

export interface Traffic {
  /** The names of the applications. */
  clients: Record<Account, string>;
  traffic: readonly Publishing[];
  readers: readonly Reading[];
  watchers: readonly Watching[];
}

export type Workload = Assets & { buckets: Buckets } & Traffic;
