import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import stan, { type Message, type Stan, type StanOptions } from 'node-nats-streaming';
import { waitFor, within } from '#scripts/cluster/wait.ts';
import type { StreamingServers } from './system.ts';

export type Reachable = Pick<StreamingServers, 'clusterId' | 'servers' | 'user' | 'password' | 'natsUrl'> & {
  discoverPrefix?: string;
};

/** Connects the official client. It moves to another server when its own goes away. */
export function connectClient(
  system: Reachable,
  clientId = `client-${randomUUID()}`,
  options: StanOptions = {},
): Promise<Stan> {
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

/** Leaves the client's durables offline. */
export async function closeClient(client: Stan): Promise<void> {
  const closed = new Promise((resolve) => client.once('close', resolve));
  client.close();
  await within(closed, { what: 'the streaming client has closed' });
}

export async function withClient<T>(
  system: Reachable,
  clientId: string | undefined,
  work: (client: Stan) => Promise<T>,
): Promise<T> {
  const client = await connectClient(system, clientId);
  try {
    return await work(client);
  } finally {
    await closeClient(client);
  }
}

/** @returns once the server has stored the message */
export function publishOne(client: Stan, channel: string, data: string | Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    client.publish(channel, data, (error) => (error ? reject(new Error(`${channel}: ${String(error)}`)) : resolve()));
  });
}

export interface SubscriptionSettings {
  channel: string;
  durable?: string;
  queue?: string;
  /** The first sequence, unless the durable exists; defaults to the channel's first. */
  from?: number;
  /** Defaults to 1,024. */
  maxInFlight?: number;
  /** Defaults to 30. */
  ackWaitSeconds?: number;
}

/** Subscribes with manual acknowledgements. Messages are passed on only once they can be acknowledged. */
export async function subscribe(
  client: Stan,
  settings: SubscriptionSettings,
  onMessage: (message: Message) => void,
): Promise<void> {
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
  subscription.on('message', (message: Message) => void ready.then(() => onMessage(message)));
  await ready;
}
