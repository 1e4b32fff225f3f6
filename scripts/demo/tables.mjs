// @ts-check
/** The types of the tables that say what a cluster holds and what its clients do. They use the JetStream API's field names. */

/** @typedef {'orders' | 'app'} Account the login of the account ORDERS or APP */
/** @typedef {Record<string, unknown> & { name: string }} StreamConfig */
/** @typedef {Record<string, unknown> & { durable_name: string }} ConsumerConfig */
/** @typedef {{ account: Account, config: StreamConfig, consumers?: ConsumerConfig[] }} DemoStream */
/** @typedef {{ keyValue: readonly string[], objects: readonly string[] }} Buckets their names; they are in APP */

/**
 * @typedef {object} Publishing
 * @property {Account} account
 * @property {string} subject
 * @property {number} rate messages per second
 * @property {() => object} [fields] of the next message's body
 */

/** @typedef {{ account: Account, stream: string, consumer: string, rate: number }} Reading of a durable pull consumer */

/**
 * A reader whose consumer lasts only as long as the client. An `ephemeral` consumer is named by the server, and an
 * `ordered` one is what client libraries create for watchers.
 * @typedef {{ account: Account, stream: string, kind: 'ephemeral' | 'ordered', rate: number }} Watching
 */

/**
 * @typedef {object} Sites what the leaf nodes hold and publish, by their domains, and what the hub copies from them
 * @property {(domain: string) => DemoStream[]} streamsAt
 * @property {(domain: string) => readonly Publishing[]} trafficAt
 * @property {(domains: readonly string[]) => DemoStream[]} copiesOf
 */

/** @typedef {{ streams: DemoStream[], buckets?: Buckets, sites?: Sites }} Assets `sites` if there are leaf nodes */

/**
 * @typedef {object} Traffic
 * @property {Record<Account, string>} clients the names of the applications
 * @property {readonly Publishing[]} traffic
 * @property {readonly Reading[]} readers
 * @property {readonly Watching[]} watchers
 */

/** @typedef {Assets & { buckets: Buckets } & Traffic} Workload */

export {};
