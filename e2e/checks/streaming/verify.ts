import { createHash } from 'node:crypto';
import { expect } from '@playwright/test';
import type { Consumer, JsMsg } from 'nats.ws';
import { connectAs } from '#scripts/demo/client.ts';
import type { ReceivedMessage } from '#scripts/streaming/client.ts';
import type { StreamingServers } from '#scripts/streaming/system.ts';
import type { Cluster } from '#e2e/support/world.ts';
import type { LeftDurable } from './old-system.ts';

export async function lastSequences(old: StreamingServers): Promise<ReadonlyMap<string, number>> {
  const response = await fetch(`${old.server(await old.waitForActive()).monitorUrl}/streaming/channelsz?subs=1`);
  const { channels } = (await response.json()) as { channels: { name: string; last_seq: number }[] };
  return new Map(channels.map(({ name, last_seq }) => [name, last_seq]));
}

interface Expected {
  /** By channel, as the official client of NATS Streaming reads it. */
  readonly stored: ReadonlyMap<string, readonly ReceivedMessage[]>;
  readonly durables: readonly LeftDurable[];
  /** What was published during the move. */
  readonly acknowledged: readonly { readonly channel: string; readonly data: string }[];
  /** As downloaded. */
  readonly report: unknown;
}

/** Compares the streams, their consumers and the report with the channels, without any code of the product. */
export async function expectMoved(cluster: Cluster, { stored, durables, acknowledged, report }: Expected) {
  const app = await connectAs(cluster, 'app');
  const { consumers } = app.jetstream();
  const reported = [];
  for (const [channel, messages] of stored) {
    const stream = channel.replace('.', '_');
    const copied = await drain(await consumers.get(stream));
    expect(
      copied.map((one) => `${one.seq} ${one.subject} ${one.string()}`),
      stream,
    ).toEqual(messages.map(({ sequence, data }) => `${sequence} ${channel} ${data.toString()}`));
    const bodies = new Set(copied.map((one) => one.string()));
    expect(bodies.size, `distinct messages of ${stream}`).toBe(copied.length);
    expect(acknowledged.filter((one) => one.channel === channel && !bodies.has(one.data))).toEqual([]);

    const own = durables.filter((one) => one.channel === channel);
    const nameOf = ({ queue, clientId, durable }: LeftDurable) => `${queue ?? clientId}_${durable}`;
    for (const durable of own) {
      const delivered = await drain(await consumers.get(stream, nameOf(durable)));
      const unsent = messages.map(({ sequence }) => sequence).filter((sequence) => sequence > durable.lastSent);
      expect(
        delivered.map(({ seq }) => seq),
        `${stream} ${nameOf(durable)}`,
      ).toEqual([...durable.unacknowledged, ...unsent]);
    }
    const digest = digestOf(copied);
    reported.push({
      ...{ channel, stream, messages: messages.length, first_seq: 1, last_seq: messages.length, late_messages: 0 },
      ...{ channel_sha256: digest, stream_sha256: digest },
      consumers: own
        .map((one) => ({ consumer: nameOf(one), last_sent: one.lastSent, pending: one.unacknowledged.length }))
        .toSorted((a, b) => a.consumer.localeCompare(b.consumer)),
    });
  }
  expect(report).toMatchObject({ account: 'APP', skipped: [], channels: reported });
  await app.close();
}

/** Everything that a consumer delivers, acknowledged as an application would. */
async function drain(consumer: Consumer): Promise<readonly JsMsg[]> {
  const messages: JsMsg[] = [];
  const { num_pending: unsent, num_ack_pending: handedBack } = await consumer.info();
  if (unsent + handedBack === 0) return messages;
  for await (const message of await consumer.consume({ max_messages: 1000 })) {
    messages.push(message);
    message.ack();
    if (messages.length === unsent + handedBack) break;
  }
  return messages;
}

/** As docs/use/nats-streaming.md defines it. */
function digestOf(messages: readonly JsMsg[]): string {
  const hash = createHash('sha256');
  for (const { seq, headers, data } of messages) {
    const head = Buffer.alloc(24);
    for (const [at, value] of [seq, headers!.get('Stan-Timestamp'), data.length].entries())
      head.writeBigUInt64BE(BigInt(value), at * 8);
    hash.update(head).update(data);
  }
  return hash.digest('hex');
}
