import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import type { ReadContext } from '#commands/messages/consumer-reader.ts';
import { placeConsumer } from '#commands/messages/placed-consumer.ts';
import { consumerReader } from './replica-reader.ts';

const on = (leader: string) => ({ cluster: { leader }, config: {} });
const refused = (err_code: number, description: string) => ({ error: { code: 400, err_code, description } });
const notRunning = refused(10059, 'stream not found');

/** The requests to create a consumer get these replies in turn. */
function contextWith(replies: readonly object[]) {
  let created = 0;
  const change = ({ subject }: { subject: readonly string[] }) => {
    const reply = subject.includes('CREATE') ? replies[created++ % replies.length] : {};
    const json = JSON.stringify({ type: 'io.nats.jetstream.api.v1.consumer_create_response', ...reply });
    return Promise.resolve(ok({ payload: new TextEncoder().encode(json) }));
  };
  const deps = { apiPrefix: () => ['$JS', 'API'], senders: { over: () => null, sendChange: change } };
  return { deps, place: { name: 'S' }, signal: new AbortController().signal } as unknown as ReadContext;
}

const read = (server: string, replies: readonly object[]) =>
  consumerReader(contextWith(replies), 0)(serverName(server), { from: 1, to: 9 }, () => expect.unreachable());

it('reads a replica although another server does not run its own', async () => {
  const wanted = { server: serverName('n1'), from: 1, filter: '', maxInactivity: 0 };
  const placed = await placeConsumer(contextWith([notRunning, on('n2'), on('n1')]), wanted);
  expect(placed).toMatchObject({ value: { server: 'n1' } });
});

it('reports a replica that its server does not run as unread, so that no caller reads the leader in its place', async () => {
  expect(await read('n3', [notRunning, on('n2'), on('n1')])).toEqual(err({ kind: 'unread', servers: ['n3'] }));
});

it('passes on any other refusal', async () => {
  const description = 'maximum consumers limit reached';
  expect(await read('n1', [refused(10026, description)])).toEqual(err({ kind: 'consumerRefused', description }));
});
