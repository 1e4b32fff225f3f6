import { describe, expect, it } from 'vitest';
import { aConsumer } from '#testing/builders.ts';
import { serverMs } from '#domain/base/time.ts';
import type { ReportedConsumer, ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { deliveryOf, type DeliveryStatus } from './delivery.ts';

const config: ReportedConsumerConfig = {
  durable: true,
  description: '',
  deliverSubject: null,
  ackPolicy: 'explicit',
  deliverPolicy: 'all',
  filterSubjects: [],
  replicas: 0,
  memory: false,
  maxAckPending: 5,
  ackWait: 30_000,
  maxDeliver: 'unlimited',
  other: {},
};
const acknowledgedAt = (ms: number) => ({ consumerSeq: 5, streamSeq: 5, lastActive: serverMs(ms) });
const stuck = { pending: 9_000, ackPending: 5, ackFloor: acknowledgedAt(0) };

describe('the delivery state of a consumer', () => {
  it.each<[string, Partial<ReportedConsumer>, Partial<ReportedConsumerConfig>, DeliveryStatus]>([
    ['no client acknowledges', stuck, {}, 'stalled'],
    [
      'no client has ever acknowledged',
      { ...stuck, ackFloor: { ...acknowledgedAt(0), lastActive: null } },
      {},
      'stalled',
    ],
    ['a slow client takes its time', { ...stuck, ackFloor: acknowledgedAt(31_000) }, {}, 'open'],
    ['more outstanding acks are allowed', { ...stuck, ackPending: 4 }, {}, 'open'],
    ['outstanding acks are unlimited', stuck, { maxAckPending: 'unlimited' }, 'open'],
    ['nothing is unprocessed', { ...stuck, pending: 0 }, {}, 'open'],
    ['it is paused', { ...stuck, paused: true }, {}, 'open'],
    ['there is no subscriber', { pending: 1, pushBound: false }, { deliverSubject: 'd' }, 'unbound'],
    ['there is a subscriber', { pending: 1, pushBound: true }, { deliverSubject: 'd' }, 'open'],
    [
      'there is no subscriber and nothing is unprocessed',
      { pending: 0, pushBound: false },
      { deliverSubject: 'd' },
      'open',
    ],
  ])('when %s', (_, detail, change, expected) => {
    expect(deliveryOf(aConsumer('C', detail), { ...config, ...change }, serverMs(60_000))).toBe(expected);
  });

  it('is not reported as blocked before the configuration is read', () => {
    expect(deliveryOf(aConsumer('C', stuck), null, serverMs(60_000))).toBe('open');
  });
});
