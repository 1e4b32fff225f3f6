import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { request } from './request.ts';

const login = { user: 'app', password: 'only-here' };
const deleted = { type: 'io.nats.jetstream.api.v1.consumer_delete_response', success: true };
const refused = { type: 'io.nats.jetstream.api.v1.consumer_create_response', error: { err_code: 10100 } };

/** The port of a server that sends these replies to any request. */
async function replying(...replies: object[]) {
  const frames = replies.map((reply) => JSON.stringify(reply)).map((text) => `MSG in 1 ${text.length}\r\n${text}\r\n`);
  const server = createServer((socket) => socket.once('data', () => socket.end(frames.join(''))));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

test('the refusal of a creation is returned even if the response to its rollback arrives first', async () => {
  const port = await replying(deleted, refused);
  expect(await request(port, login, '$JS.API.CONSUMER.CREATE.S.C')).toEqual(refused);
});

test('the response to a deletion is returned', async () => {
  const port = await replying(deleted);
  expect(await request(port, login, '$JS.API.CONSUMER.DELETE.S.C')).toEqual(deleted);
});
