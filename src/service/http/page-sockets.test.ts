import { once } from 'node:events';
import { BlockList } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { ok } from '#lib/result.ts';
import type { Admission } from '#service/access/admission.ts';
import { Gate } from '#service/access/gate.ts';
import { siteOf } from '#service/access/site.ts';
import { AccessLog } from '#service/log/access-log.ts';
import type { ServedCluster } from '#service/served-cluster.ts';
import { listen } from './listen.ts';
import { PageSockets } from './page-sockets.ts';

const cluster = { id: 'one', servePage: (socket: WebSocket) => socket.close.bind(socket) } as unknown as ServedCluster;

const admission = (session: string, isValid: boolean): Admission => ({
  person: { name: session, role: 'viewer' },
  session,
  isStillValid: () => Promise.resolve(isValid),
});

/** Admits each page under the name that it gives, but only until its next check. */
async function setUp(spareBytes = () => Infinity) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const listening = await listen({ address: '127.0.0.1', certificate: null, identity: null }, 0);
  if (!listening.ok) throw new Error(listening.error.problem);
  const { server, port } = listening.value;
  const site = siteOf({ address: '127.0.0.1', url: null, isLocal: true }, port);
  const gate = new Gate(
    site,
    [{ admit: (_, { target }) => Promise.resolve(ok(admission(target.searchParams.get('name') ?? '', false))) }],
    null,
    new AccessLog({ say: vi.fn(), warn: vi.fn(), explain: vi.fn() }, new BlockList()),
  );
  const sockets = new PageSockets(gate, [cluster], spareBytes);
  server.on('upgrade', (request, connection, head) => void sockets.upgrade(request, connection, head));
  onTestFinished(() => {
    sockets.close();
    server.close();
    vi.useRealTimers();
  });
  const open = async (name: string) => {
    const socket = new WebSocket(`${site.url}/engine?name=${name}`, { origin: site.url, perMessageDeflate: false });
    await once(socket, 'open');
    return socket;
  };
  return { sockets, open };
}

it('closes a page whose admission has run out within a second, unless it was renewed in its cluster', async () => {
  const { sockets, open } = await setUp();
  const [renewed, other] = [await open('alice'), await open('bob')];
  sockets.renew(admission('alice', true), 'one');
  sockets.renew(admission('bob', true), 'another');
  vi.advanceTimersByTime(1000);
  expect(await once(other, 'close')).toContain(1008);
  renewed.ping();
  await once(renewed, 'pong');
  expect(renewed.readyState).toBe(WebSocket.OPEN);
});

it('refuses a person their 201st page, and still admits others', async () => {
  const { open } = await setUp();
  await Promise.all(Array.from({ length: 200 }, () => open('alice')));
  await expect(open('alice')).rejects.toThrow('503');
  expect((await open('bob')).readyState).toBe(WebSocket.OPEN);
});

it('turns pages away while memory is short, but never the first 20', async () => {
  let spareBytes = 0;
  const { sockets, open } = await setUp(() => spareBytes);
  await Promise.all(Array.from({ length: 20 }, () => open('alice')));
  await expect(open('bob')).rejects.toThrow('503');
  expect(sockets.hasRoomFor(admission('bob', true))).toBe(false);
  spareBytes = 2 ** 30;
  expect((await open('bob')).readyState).toBe(WebSocket.OPEN);
});
