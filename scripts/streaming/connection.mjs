// @ts-check
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import stan from 'node-nats-streaming';
import { waitFor, within } from '../cluster/wait.mjs';

/** @typedef {Pick<import('./system.mjs').StreamingServers, 'clusterId' | 'servers' | 'user' | 'password' | 'natsUrl'> & { discoverPrefix?: string }} Reachable */
/** @typedef {import('node-nats-streaming').Stan} Stan */

/**
 * Connects the official client. It moves to another server when its own goes away.
 * @param {Reachable} system
 * @param {string} [clientId]
 * @param {import('node-nats-streaming').StanOptions} [options]
 * @returns {Promise<Stan>}
 */
export function connectClient(system, clientId = `client-${randomUUID()}`, options = {}) {
  const { clusterId, natsUrl, user, password, discoverPrefix = '_STAN.discover' } = system;
  const connect = async () => {
    // Running servers first: a frozen one would accept the connection and never respond.
    const servers = system.servers
      .toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running'))
      .map((server) => server.url);
    const [url = ''] = servers;
    const address =
      natsUrl === undefined ? { url, servers, noRandomize: true, user, pass: password } : { url: natsUrl };
    const patient = { connectTimeout: 10_000, reconnectTimeWait: 100, stanMaxPingOut: 1_000 };
    const client = stan.connect(clusterId, clientId, { ...address, ...patient, discoverPrefix, ...options });
    // Requests report their own failures; an `error` event without a listener would end the process.
    client.on('error', () => {});
    await once(client, 'connect');
    return client;
  };
  return waitFor(connect, { what: `${clientId} is connected to ${clusterId}` });
}

/** Leaves the client's durables offline. @param {Stan} client */
export async function closeClient(client) {
  const closed = new Promise((resolve) => client.once('close', resolve));
  client.close();
  await within(closed, { what: 'the streaming client has closed' });
}

/**
 * @template T
 * @param {Reachable} system
 * @param {string | undefined} clientId
 * @param {(client: Stan) => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withClient(system, clientId, work) {
  const client = await connectClient(system, clientId);
  try {
    return await work(client);
  } finally {
    await closeClient(client);
  }
}

/**
 * @param {Stan} client
 * @param {string} channel
 * @param {string | Uint8Array} data
 * @returns {Promise<void>} once the server has stored the message
 */
export function publishOne(client, channel, data) {
  return new Promise((resolve, reject) => {
    client.publish(channel, data, (error) => (error ? reject(new Error(`${channel}: ${error}`)) : resolve()));
  });
}

/**
 * @typedef {object} SubscriptionSettings
 * @property {string} channel
 * @property {string} [durable]
 * @property {string} [queue]
 * @property {number} [from] the first sequence, unless the durable exists; defaults to the channel's first
 * @property {number} [maxInFlight] defaults to 1,024
 * @property {number} [ackWaitSeconds] defaults to 30
 */

/**
 * Subscribes with manual acknowledgements. Messages are passed on only once they can be acknowledged.
 * @param {Stan} client
 * @param {SubscriptionSettings} settings
 * @param {(message: import('node-nats-streaming').Message) => void} onMessage
 */
export async function subscribe(client, settings, onMessage) {
  const { channel, durable, queue = '', from, maxInFlight = 1_024, ackWaitSeconds = 30 } = settings;
  const options = client.subscriptionOptions().setManualAckMode(true).setMaxInFlight(maxInFlight);
  options.setAckWait(ackWaitSeconds * 1_000);
  if (from === undefined) options.setDeliverAllAvailable();
  else options.setStartAtSequence(from);
  if (durable !== undefined) options.setDurableName(durable);
  const subscription = client.subscribe(channel, queue, options);
  const ready = new Promise((resolve, reject) => {
    subscription.once('ready', resolve).on('error', reject).on('timeout', reject);
  });
  subscription.on('message', (message) => void ready.then(() => onMessage(message)));
  await ready;
}
