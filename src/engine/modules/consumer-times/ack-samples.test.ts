import { expect, it } from 'vitest';
import { accountId, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { percentileOf } from '#domain/cluster/trends/processing-times.ts';
import type { Reply, SubscriptionHandler } from '#transport/transport.ts';
import { AckSamples } from './ack-samples.ts';

function listening() {
  const handlers = new Set<SubscriptionHandler>();
  const subscribe = (_: unknown, handler: SubscriptionHandler) => {
    handlers.add(handler);
    return () => void handlers.delete(handler);
  };
  const stream = streamKey(domainName(''), accountId('A'), streamName('S'));
  const samples = new AckSamples({ subscribe }, { stream, name: consumerName('c'), created: null });
  samples.update(0);
  const send = (sample: unknown) => {
    for (const { message } of handlers) message({ payload: new TextEncoder().encode(JSON.stringify(sample)) } as Reply);
  };
  return { samples, handlers, send };
}

it('keeps the times of its own domain, and nothing else', () => {
  const { samples, send } = listening();
  for (const sample of [{ ack_time: 2e6 }, { ack_time: 3e6, domain: 'edge' }, { ack_time: 'x' }, null]) send(sample);
  samples.update(2000);
  expect(samples.row).toEqual({ times: [2], isDenied: false });
});

it('unsubscribes from a flood until its window is over', () => {
  const { samples, handlers, send } = listening();
  for (let ms = 1; ms <= 5000; ms += 1) send({ ack_time: ms * 1e6 });
  samples.update(1000);
  expect(handlers.size).toBe(0);
  samples.update(2000);
  expect(handlers.size).toBe(1);
  expect([50, 90, 99, 100].map((percent) => percentileOf(samples.row.times, percent))).toEqual([100, 180, 198, 200]);
});
