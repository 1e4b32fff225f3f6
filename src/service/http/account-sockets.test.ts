import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { AccountSockets } from './account-sockets.ts';

const MiB = 2 ** 20;

async function threePages(perMessageDeflate: boolean) {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0, perMessageDeflate });
  await once(server, 'listening');
  onTestFinished(() => {
    for (const socket of server.clients) socket.terminate();
    server.close();
  });
  const account = new AccountSockets({ unreadBytes: 20 * MiB, arrivingBytes: 50_000 });
  server.on('connection', (socket) => account.add(socket));
  const open = async () => {
    const page = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
    onTestFinished(() => page.terminate());
    await once(page, 'open');
    return page;
  };
  const pages = [await open(), await open(), await open()];
  const served = [...server.clients];
  return { account, pages, served, areOpen: () => served.map(({ readyState }) => readyState === WebSocket.OPEN) };
}

it.each([false, true])('closes the page with the largest unfinished request (compressed: %s)', async (isCompressed) => {
  const { pages, areOpen } = await threePages(isCompressed);
  [20_000, 30_000, 10_000].forEach((bytes, at) => pages[at]!.send(new Uint8Array(bytes), { fin: false }));
  await expect.poll(areOpen).toEqual([true, false, true]);
});

it('closes the page that has the most to read', async () => {
  const { account, served, areOpen } = await threePages(false);
  served[0]!.send(new Uint8Array(16 * MiB));
  account.shedUnread();
  expect(areOpen()).toEqual([true, true, true]);
  served[1]!.send(new Uint8Array(14 * MiB));
  account.shedUnread();
  expect(areOpen()).toEqual([false, true, true]);
});
