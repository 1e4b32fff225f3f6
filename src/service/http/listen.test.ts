import { expect, it, onTestFinished } from 'vitest';
import { listen } from './listen';

it('listens on 127.0.0.1 only', async () => {
  const listening = await listen(0);
  if (!listening.ok) throw new Error(listening.error.problem);
  const { server, port } = listening.value;
  onTestFinished(() => void server.close());
  expect(server.address()).toEqual({ address: '127.0.0.1', family: 'IPv4', port });
});
