import { EventEmitter } from 'node:events';
import { MessageChannel } from 'node:worker_threads';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { WebSocket } from 'ws';
import { linkOver, type ServiceCalls } from './clusters/calls.ts';
import { renderMetrics } from './metrics/metrics.ts';
import { maxSilence, ServedCluster } from './served-cluster.ts';

/** A cluster that takes no call until it is released. */
function busyCluster() {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  const calls = { openPage: vi.fn(), fromPage: vi.fn(), endPage: vi.fn() };
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(calls)));
  const served = new ServedCluster(port1, {
    id: 'eu',
    label: 'eu',
    labelInRoles: 'eu',
    labels: ['us', 'eu'].map((cluster) => ({ cluster, text: `Live ${cluster}`, colour: 'violet' })),
    frameOrigins: [],
    settings: { accountPrefix: '' },
    state: { requireLock: vi.fn(), fault: vi.fn(), noteFault: vi.fn() },
    terminal: { say: vi.fn(), warn: vi.fn(), explain: vi.fn() },
    fault: (error) => expect.unreachable(String(error)),
    sibling: () => undefined,
  });
  return { served, calls, release, service: linkOver<ServiceCalls>(port2, () => released) };
}

it('lists a cluster with its own coloured label', () => {
  expect(busyCluster().served.listed().colouredLabel?.text).toBe('Live eu');
});

it('lists a busy cluster from its last report, and as unknown once that is old', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const { served, service } = busyCluster();
  expect(served.listed()).toMatchObject({ id: 'eu', isConnected: false, mark: 'unknown' });
  await service.report({ name: 'C1', key: 'C1', isConnected: true, mark: 'ok', problems: 0 });
  const metrics = served.metrics();
  expect(served.listed()).toMatchObject({ isConnected: true, mark: 'ok' });
  vi.advanceTimersByTime(maxSilence + 1);
  expect(served.listed()).toMatchObject({ name: 'C1', isConnected: false, mark: 'unknown', problems: null });
  expect(renderMetrics([await metrics])).toContain('conclave_connected{context="eu"} 0');
});

it('reads no more from a page until its cluster has taken what came, and ends the page once', async () => {
  const { served, calls, release } = busyCluster();
  const socket = Object.assign(new EventEmitter(), { pause: vi.fn(), resume: vi.fn(), close: vi.fn() });
  const close = served.servePage(socket as unknown as WebSocket, 'build', { name: 'ann', role: 'viewer' }, vi.fn());
  for (const byte of [1, 2]) socket.emit('message', Buffer.of(byte));
  close(1008, 'signed out');
  socket.emit('close');
  expect(socket.pause).toHaveBeenCalled();
  expect(socket.resume).not.toHaveBeenCalled();
  release();
  await served.calls.openPage(2, { name: 'bob', role: 'viewer' }, null);
  expect(socket.resume).toHaveBeenCalledOnce();
  expect(calls.fromPage.mock.calls).toEqual([1, 2].map((byte) => [1, Uint8Array.of(byte)]));
  expect(calls.endPage.mock.calls).toEqual([[1]]);
});
