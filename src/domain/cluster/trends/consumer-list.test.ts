import { describe, expect, it } from 'vitest';
import { aCluster, at, clockSkew } from '#testing/builders.ts';
import { consumerKeyOf, readerOn, TrendRecorder } from '#testing/trends.ts';
import { worker } from '#testing/work-states.ts';
import { serverMs } from '#domain/base/time.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import { consumerList, type ConsumerList } from './consumer-list.ts';
import { toStaleConsumerRow } from './consumer-row.ts';

const withReader = (reader: ReportedConsumer) =>
  aCluster()
    .withServers('n1')
    .withStream('A', ['n1'], { config: true, consumerCount: 1, consumers: [reader] });

const listOf = ({ history, replay }: TrendRecorder, known?: ConsumerList) =>
  consumerList(history, replay.balances, replay.model, undefined, known);
const rowOf = (list: ConsumerList) => list.rows.get(consumerKeyOf('A', 'c'))!;

describe('a consumer’s backlog', () => {
  it.each([
    ['shrinks', 30, (seconds: number) => 1550 - 10 * seconds, { kind: 'draining', in: 100_000 }],
    ['grows', 30, (seconds: number) => 1000 + seconds, { kind: 'growing' }],
    ['stays while it delivers', 30, () => 1000, { kind: 'steady' }],
    ['stays and nothing is delivered', 0, () => 1000, { kind: 'idle' }],
    ['is a moment’s worth', 30, (seconds: number) => 20 + seconds, { kind: 'keepingUp' }],
    ['is 0', 0, () => 0, { kind: 'empty' }],
  ])('that %s', (_, rate, pendingAt, drain) => {
    const recorder = new TrendRecorder().run(60, (seconds) =>
      withReader(readerOn('n1', 'c', rate * seconds, pendingAt(seconds))),
    );
    expect(rowOf(listOf(recorder)).drain).toEqual(drain);
  });

  it('has no direction after one poll, or when the engine is lost', () => {
    const reader = (seconds: number) => withReader(readerOn('n1', 'c', 0, 5 + seconds));
    const recorder = new TrendRecorder().run(5, reader);
    expect(rowOf(listOf(recorder))).toMatchObject({ unprocessed: 5, drain: { kind: 'unknown' } });
    const stale = toStaleConsumerRow(rowOf(listOf(recorder.run(10, reader))));
    expect(stale).toMatchObject({
      mark: 'unknown',
      unprocessed: null,
      drain: { kind: 'unknown' },
      trend: { rate: null },
    });
  });
});

it('the last delivery is by the engine’s clock, and an idle consumer’s row stays the same object', () => {
  const delivered = { consumerSeq: 5, streamSeq: 5, lastActive: serverMs(at(-60_000) + clockSkew) };
  const idle = () => withReader({ ...readerOn('n1', 'c', 5, 0), delivered });
  const recorder = new TrendRecorder().run(700, idle);
  const first = listOf(recorder);
  expect(rowOf(first).lastDelivery).toBe(at(-60_000));
  expect(rowOf(listOf(recorder.run(30, idle), first))).toBe(rowOf(first));
});

it.each([
  ['with a job in hand', 'unacknowledged', { ackPending: 1 }, {}],
  ['whose worker has died', 'idle', { ackPending: 50, waiting: 0 }, {}],
  ['that waits to be removed', 'leftOver', { pending: 40, waiting: 0 }, { durable: false }],
  ['of a sleeping MQTT device', 'asleep', { pending: 40, waiting: 0 }, { deliverSubject: '$MQTT.sub.a' }],
])('a consumer %s is %s', (_, kind, figures, config) => {
  const recorder = new TrendRecorder().run(60, () => withReader(worker(figures, config, 'c')));
  expect(rowOf(listOf(recorder)).drain).toEqual({ kind });
});
