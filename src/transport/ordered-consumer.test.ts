import { NatsError } from 'nats.ws';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { bucketPlace, fakeBucket } from '#testing/fakes/fake-bucket.ts';
import { readKeys } from './account-keys.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

async function reading(more = {}, stored = 3) {
  const server = fakeBucket();
  server.progress.num_pending = stored;
  const taken: unknown[] = [];
  const stop = new AbortController();
  const ended = vi.fn();
  const take = ({ seq }: { seq: unknown }) => taken.push(seq) > 0;
  void readKeys(server.transport, bucketPlace, { filter: '>', start: 'all', take, ...more }, stop.signal).then(ended);
  await pass();
  return { ...server, taken, ended, stop };
}

const whole = { ok: true, value: undefined };

it('ends with as many as were stored, also if whoever takes them frees their bytes', async () => {
  const take = ({ body }: { body: Uint8Array<ArrayBuffer> }) => body.buffer.transfer(0).byteLength === 0;
  const { deliver, ended, isSubscribed } = await reading({ take }, 2);
  deliver(1, 4, 2);
  deliver(2, 5, 1);
  await pass();
  expect([ended.mock.calls, isSubscribed()]).toEqual([[[whole]], false]);
});

it('does not take a replica that lags for all that the leader has', async () => {
  const { deliver, status, taken, ended } = await reading({ through: 9 }, 0);
  status({ 'Nats-Last-Consumer': '0' });
  deliver(1, 4, 0);
  deliver(2, 9, 1);
  await pass();
  expect(ended).not.toHaveBeenCalled();
  deliver(3, 10, 0);
  await pass();
  expect([taken, ended.mock.calls]).toEqual([[4, 9, 10], [[whole]]]);
});

it('outlives a pause of the program', async () => {
  const { deliver, taken, ended } = await reading({ onCaughtUp: () => undefined }, 0);
  const paused = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);
  deliver(1, 4, 0);
  await pass();
  paused.mockRestore();
  expect([taken, ended.mock.calls]).toEqual([[4], []]);
});

it.each<[string, (server: Awaited<ReturnType<typeof reading>>) => unknown]>([
  ['a later delivery', (server) => server.deliver(3, 9, 0)],
  ['a heartbeat', (server) => server.status({ 'Nats-Last-Consumer': '3' })],
  ['an idle consumer with pending messages', (server) => server.status({ 'Nats-Last-Consumer': '1' })],
  ['silence', () => pass(10_000)],
])('goes on with another consumer when %s shows a loss', async (_, show) => {
  const server = await reading();
  server.deliver(1, 4, 2);
  await show(server);
  await pass(1000);
  expect(server.consumers.map((config) => config['opt_start_seq'])).toEqual([undefined, 5]);
  server.deliver(1, 5, 1);
  server.deliver(2, 9, 0);
  await pass();
  expect([server.taken, server.ended.mock.calls]).toEqual([[4, 5, 9], [[whole]]]);
});

it('ends on an idle consumer if the server says that nothing is pending', async () => {
  const { deliver, status, progress, ended } = await reading();
  deliver(1, 4, 2);
  Object.assign(progress, { num_pending: 0, delivered: { consumer_seq: 1 } });
  status({ 'Nats-Last-Consumer': '1' });
  await pass();
  expect(ended).toHaveBeenCalledWith(whole);
});

it('answers flow control only when all before it is taken', async () => {
  const written = Promise.withResolvers<boolean>();
  const { deliver, status, native } = await reading({ take: () => written.promise });
  deliver(1, 4, 2);
  status({}, '$JS.FC.S.c.1');
  status({ 'Nats-Last-Consumer': '1', 'Nats-Consumer-Stalled': '$JS.FC.S.c.2' });
  await pass();
  expect(native.publish).not.toHaveBeenCalled();
  written.resolve(true);
  await pass();
  expect(native.publish.mock.calls).toEqual([['$JS.FC.S.c.1'], ['$JS.FC.S.c.2']]);
});

it('as a watch, is complete once with as many as were stored, and lives on heartbeats until it is stopped', async () => {
  const onCaughtUp = vi.fn();
  const { deliver, status, taken, ended, stop, consumers, isSubscribed } = await reading({ onCaughtUp }, 1);
  deliver(1, 4, 7);
  await pass();
  expect(onCaughtUp).toHaveBeenCalledOnce();
  for (let second = 0; second < 60; second += 1) {
    status({ 'Nats-Last-Consumer': '1' });
    await pass(1000);
  }
  deliver(2, 5, 0);
  await pass();
  expect([taken, consumers.length, onCaughtUp.mock.calls.length, ended.mock.calls]).toEqual([[4, 5], 1, 1, []]);
  stop.abort();
  await pass();
  expect([isSubscribed(), vi.getTimerCount()]).toEqual([false, 0]);
});

it('waits out an election, and fails if the bucket stays away', async () => {
  const { create, ended } = await reading({ onCaughtUp: () => undefined }, 0);
  create.mockRejectedValue(new NatsError('no responders', '503'));
  await pass(25_000);
  expect(ended).not.toHaveBeenCalled();
  await pass(10_000);
  expect(ended.mock.calls).toMatchObject([[{ ok: false, error: { description: 'the store stood still' } }]]);
});
