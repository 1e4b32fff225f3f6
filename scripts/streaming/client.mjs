// @ts-check
/** The applications of a NATS Streaming system in tests, on the official client. */
import { setTimeout as delay } from 'node:timers/promises';
import { waitFor } from '../cluster/wait.mjs';
import { closeClient, connectClient, publishOne, subscribe, withClient } from './connection.mjs';

/** @typedef {import('./connection.mjs').Reachable} Reachable */
/** @typedef {import('./fill.mjs').DurableName} DurableName */
/** @typedef {{ sequence: number, data: Buffer, redelivered: boolean }} ReceivedMessage */

/** @param {import('node-nats-streaming').Message} message @returns {ReceivedMessage} */
const received = (message) => ({
  sequence: message.getSequence(),
  data: message.getRawData(),
  redelivered: message.isRedelivered(),
});

/**
 * Publishes to the channels in turn until it is stopped, also across a failover. No message is sent twice: one without
 * an acknowledgement is listed in `unconfirmed`, and may or may not be stored.
 * @param {Reachable} system
 * @param {object} options
 * @param {readonly string[]} options.channels
 * @param {number} [options.intervalMs] the pause after each message; defaults to 10
 * @param {string} [options.clientId]
 * @param {(channel: string, number: number) => string} [options.dataOf] defaults to `<channel> live <number>`
 */
export async function startPublisher(system, options) {
  const { channels, intervalMs = 10, clientId, dataOf = (channel, number) => `${channel} live ${number}` } = options;
  const client = await connectClient(system, clientId, { ackTimeout: 2_000 });
  /** @type {Record<'acknowledged' | 'unconfirmed', { channel: string, data: string }[]>} */
  const sent = { acknowledged: [], unconfirmed: [] };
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
 * Keeps a durable, or a member of a durable queue group, online until `close` leaves it offline.
 * @param {Reachable} system
 * @param {DurableName & { maxInFlight?: number, acknowledges?: (sequence: number) => boolean }} options acknowledges
 *   every message by default
 */
export async function keepDurableOnline(system, { clientId, acknowledges = () => true, ...settings }) {
  const client = await connectClient(system, clientId);
  /** @type {ReceivedMessage[]} */
  const messages = [];
  await subscribe(client, settings, (message) => {
    messages.push(received(message));
    if (acknowledges(message.getSequence())) message.ack();
  });
  return { messages, close: () => closeClient(client) };
}

/**
 * Reads a channel from its first message.
 * @param {Reachable} system
 * @param {string} channel
 * @param {number} lastSequence where to stop
 * @returns {Promise<ReceivedMessage[]>}
 */
export function readChannel(system, channel, lastSequence) {
  return withClient(system, undefined, async (client) => {
    /** @type {ReceivedMessage[]} */
    const messages = [];
    const last = () => messages.at(-1)?.sequence ?? 0;
    await subscribe(client, { channel }, (message) => {
      if (message.getSequence() > last() && last() < lastSequence) messages.push(received(message));
      message.ack();
    });
    await waitFor(() => last() >= lastSequence, { what: `${channel} is read`, timeoutMs: 120_000, intervalMs: 5 });
    return messages;
  });
}
