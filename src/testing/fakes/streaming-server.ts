import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Msg, NatsConnection } from 'nats.ws';
import { readProtobuf, writeProtobuf, type ProtobufFields, type ProtobufMessage } from '#wire/streaming/protobuf.ts';

export interface SimulatedChannel {
  /** Ascending. The body of each message is `<channel> <sequence>`. */
  sequences: number[];
  /** Of the messages from sequence 1 on, in ns. Default: made up. */
  readonly times?: readonly bigint[];
  /** Offline, of the client `app`, by name. */
  readonly durables: Record<string, { readonly lastSent: number; readonly unacknowledged: readonly number[] }>;
  /** Each is lost on its way once. */
  readonly lost?: Set<number>;
}

/**
 * A standalone NATS Streaming server with the cluster id `simulated`, for what a real one does not do on request: gaps
 * in a channel, and messages that are lost on their way to a subscriber.
 */
export async function simulateStreamingServer(client: NatsConnection, channels: Record<string, SimulatedChannel>) {
  const subscriptions = new Map<string, () => void>();
  const serve = (subject: string, handle: (request: ProtobufMessage, message: Msg) => ProtobufFields | null) =>
    client.subscribe(subject, {
      callback: (_error, message) => {
        const request = readProtobuf(message.data);
        const response = request && handle(request, message);
        if (response) message.respond(writeProtobuf(response));
      },
    });
  serve('_STAN.discover.simulated.pings', () => ({ 1: 'unknown client' }));
  serve('_STAN.discover.simulated', () => ({ 2: '_STAN.sub.simulated', 4: '_STAN.close.simulated' }));
  serve('_STAN.close.simulated', (request) => {
    subscriptions.get(request.text(1))?.();
    return { 1: '' };
  });
  serve('_STAN.sub.simulated', (request, message) => {
    const [name, ackInbox] = [request.text(2), `_INBOX.ack.${request.text(4)}`];
    const { sequences = [], durables = {}, lost } = channels[name] ?? {};
    const resumed = durables[request.text(7)]?.unacknowledged;
    const unsent = resumed ? [...resumed] : sequences.filter((sequence) => sequence >= request.number(11));
    const send = (count: number) => {
      for (const sequence of unsent.splice(0, count)) {
        const time = channels[name]?.times?.[sequence - 1] ?? sequence * 1000;
        const fields = { 1: sequence, 2: name, 4: `${name} ${String(sequence)}`, 5: time };
        if (lost?.delete(sequence) !== true) client.publish(request.text(4), writeProtobuf(fields));
      }
    };
    const acks = serve(ackInbox, () => {
      send(1);
      return null;
    });
    subscriptions.set(request.text(1), () => acks.unsubscribe());
    message.respond(writeProtobuf({ 2: ackInbox }));
    send(resumed?.length ?? Number(request.number(5)));
    return null;
  });
  await client.flush();

  const monitor = createServer((request, response) => {
    const body = monitorResponse(new URL(request.url ?? '', 'http://127.0.0.1'), channels);
    response.writeHead(body ? 200 : 404).end(JSON.stringify(body));
  });
  await once(monitor.listen(0, '127.0.0.1'), 'listening');
  return {
    monitorUrl: `http://127.0.0.1:${String((monitor.address() as AddressInfo).port)}`,
    close: () => monitor.close().closeAllConnections(),
  };
}

function monitorResponse({ pathname, searchParams }: URL, channels: Record<string, SimulatedChannel>) {
  const server = { cluster_id: 'simulated', server_id: 'S1' };
  const reports = Object.entries(channels).map(([name, { sequences, durables }]) => ({
    ...{ name, msgs: sequences.length, bytes: 20 * sequences.length },
    ...{ first_seq: sequences[0] ?? 0, last_seq: sequences.at(-1) ?? 0 },
    subscriptions: Object.entries(durables).map(([durable, { lastSent, unacknowledged }]) => ({
      ...{ client_id: 'app', durable_name: durable, is_durable: true, is_offline: true, is_stalled: false },
      ...{ max_inflight: 10, ack_wait: 30, last_sent: lastSent, pending_count: unacknowledged.length },
    })),
  }));
  if (pathname === '/streaming/serverz') return { ...server, version: '0.25.6', state: 'STANDALONE', clients: 0 };
  if (pathname === '/streaming/storez') return { ...server, type: 'SQL', limits: { max_channels: 0, max_msgs: 5000 } };
  if (pathname === '/streaming/clientsz') return { ...server, clients: [] };
  if (pathname !== '/streaming/channelsz') return undefined;
  const one = searchParams.get('channel');
  return one === null
    ? { ...server, total: reports.length, channels: reports }
    : reports.find(({ name }) => name === one);
}
