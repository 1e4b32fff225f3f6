import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import { placeConsumer } from './placed-consumer.ts';
import type { ReadContext } from '#commands/verification/reader.ts';

const on = (leader: string) => ({ cluster: { leader }, config: {} });
const refused = (err_code: number, description: string) => ({ error: { code: 400, err_code, description } });
const notRunning = refused(10059, 'stream not found');

/** Asks for a consumer on one server. The requests to create it get these replies in turn. */
function place(server: string, replies: readonly object[]) {
  let created = 0;
  const change = ({ subject }: { subject: readonly string[] }) => {
    const reply = subject.includes('CREATE') ? replies[created++ % replies.length] : {};
    const json = JSON.stringify({ type: 'io.nats.jetstream.api.v1.consumer_create_response', ...reply });
    return Promise.resolve(ok({ payload: new TextEncoder().encode(json) }));
  };
  const deps = { apiPrefix: () => ['$JS', 'API'], senders: { over: () => null, sendChange: change } };
  const context = { deps, place: { name: 'S' }, signal: new AbortController().signal } as unknown as ReadContext;
  const wanted = { server: serverName(server), from: 1, filter: '', maxInactivity: 0 };
  return placeConsumer(context, wanted);
}

it('reads a replica although another server does not run its own', async () => {
  expect(await place('n1', [notRunning, on('n2'), on('n1')])).toMatchObject({ ok: true });
});

it('reports a replica that its server does not run as unread, so that no caller reads the leader in its place', async () => {
  expect(await place('n3', [notRunning, on('n2'), on('n1')])).toEqual(err({ kind: 'unread', servers: ['n3'] }));
});

it('passes on any other refusal', async () => {
  const description = 'maximum consumers limit reached';
  expect(await place('n1', [refused(10026, description)])).toEqual(err({ kind: 'consumerRefused', description }));
});
