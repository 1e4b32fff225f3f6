import { expect, it, onTestFinished } from 'vitest';
import { listen } from './listen.ts';

it('listens on the given address only', async () => {
  const listening = await listen({ address: '127.0.0.1', certificate: null, identity: null }, 0);
  if (!listening.ok) throw new Error(listening.error.problem);
  const { server, port } = listening.value;
  onTestFinished(() => void server.close());
  expect(server.address()).toEqual({ address: '127.0.0.1', family: 'IPv4', port });
});
