/** The applications of a NATS Streaming system in tests, on the official client. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Message } from 'node-nats-streaming';
import { waitFor } from '#scripts/cluster/wait.ts';
import { closeClient, connectClient, publishOne, subscribe, withClient, type Reachable } from './connection.ts';
import type { DurableName } from './fill.ts';

export interface ReceivedMessage {
  sequence: number;
  data: Buffer;
  redelivered: boolean;
}

type Sent = Record<'acknowledged' | 'unconfirmed', { channel: string; data: string }[]>;

const received = (message: Message): ReceivedMessage => ({
  sequence: message.getSequence(),
  data: message.getRawData(),
  redelivered: message.isRedelivered(),
});

/**
 * Publishes to the channels in turn until it is stopped, also across a failover. No message is sent twice: one without
 * an acknowledgement is listed in `unconfirmed`, and may or may not be stored.
 */
export async function startPublisher(
  system: Reachable,
  options: {
    channels: readonly string[];
    /** The pause after each message; defaults to 10. */
    intervalMs?: number;
    clientId?: string;
    /** Defaults to `<channel> live <number>`. */
    dataOf?: (channel: string, number: number) => string;
  },
): Promise<Sent & { stop: () => Promise<void> }> {
  const { channels, intervalMs = 10, clientId, dataOf = (channel, number) => `${channel} live ${number}` } = options;
  const client = await connectClient(system, clientId, { ackTimeout: 2_000 });
  const sent: Sent = { acknowledged: [], unconfirmed: [] };
  const stopping = new AbortController();
  const publishing = (async () => {
    for (let number = 1; !stopping.signal.aborted; number += 1) {
      const channel = channels[(number - 1) % channels.length] ?? '';
      const data = dataOf(channel, number);
      await publishOne(client, channel, data).then(
        () => sent.acknowledged.push({ channel, data }),
        () => sent.unconfirmed.push({ channel, data }),
      );
      await delay(intervalMs);
    }
    await closeClient(client);
  })();
  return {
    ...sent,
    async stop() {
      stopping.abort();
      await publishing;
    },
  };
}

/**
 * Keeps a durable, or a member of a durable queue group, online until `close` leaves it offline. It acknowledges every
 * message by default.
 */
export async function keepDurableOnline(
  system: Reachable,
  {
    clientId,
    acknowledges = () => true,
    ...settings
  }: DurableName & { maxInFlight?: number; acknowledges?: (sequence: number) => boolean },
): Promise<{ messages: ReceivedMessage[]; close: () => Promise<void> }> {
  const client = await connectClient(system, clientId);
  const messages: ReceivedMessage[] = [];
  await subscribe(client, settings, (message) => {
    messages.push(received(message));
    if (acknowledges(message.getSequence())) message.ack();
  });
  return { messages, close: () => closeClient(client) };
}

/**
 * Reads a channel from its first message.
 * @param lastSequence where to stop
 */
export function readChannel(system: Reachable, channel: string, lastSequence: number): Promise<ReceivedMessage[]> {
  return withClient(system, undefined, async (client) => {
    const messages: ReceivedMessage[] = [];
    const last = () => messages.at(-1)?.sequence ?? 0;
    await subscribe(client, { channel }, (message) => {
      if (message.getSequence() > last() && last() < lastSequence) messages.push(received(message));
      message.ack();
    });
    await waitFor(() => last() >= lastSequence, { what: `${channel} is read`, timeoutMs: 120_000, intervalMs: 5 });
    return messages;
  });
}
