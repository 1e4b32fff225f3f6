import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { SimulatedStream } from '#testing/simulated-stream.ts';
import { ConsumerLedger } from './consumer-ledger.ts';
import { Reach } from './reach.ts';

/** As without a system user: of every 16 s, the stream is read at the 2nd and 6th, and its consumer at the 4th. */
function readApart(stream: SimulatedStream, act: (second: number) => unknown) {
  const [watch, reach] = [new Watch(() => []), new Reach()];
  const state = stream.running((_, second) => act(second % 16), 2000);
  const after = (ms: number) => [...watch.keep(state, ms).replay.balances.consumerLedgers.values()][0]!.latest;
  const ledger = new ConsumerLedger(after(2000));
  for (let round = 0; round < 8; round += 1) {
    const [first, consumer, last] = [after(2000), after(2000), after(2000)];
    ledger.enter({ ...consumer, stream: first.stream, streamAfter: last.stream, isOneReply: false });
    reach.enter(last.stream, [ledger]);
    after(10_000);
  }
  return { ledger, reach };
}

it.each([0, 30])(
  'a batch that is acknowledged between the readings is within reach, beside %i that are not',
  (stray) => {
    const queue = new SimulatedStream({ retention: 'workqueue' }, { filterSubjects: ['q.a'] }).publish(stray, 'q.b');
    const { reach } = readApart(queue, (second) => {
      if (second === 1) queue.publish(10).fetch();
      if (second === 3) queue.ack();
    });
    expect(reach.unreachable?.least).toBeLessThanOrEqual(stray);
    expect(reach.unreachable?.least).toBeGreaterThanOrEqual(stray - 1);
  },
);

it('a message that is acknowledged between the readings was not displaced by a full subject', () => {
  const queue = new SimulatedStream({ retention: 'workqueue', maxMessagesPerSubject: 8 }, { filterSubjects: ['q.a'] });
  const { ledger } = readApart(queue, (second) => {
    if (second === 3) queue.ack(queue.publish(8, 'q.b').publish(2).fetch().slice(1));
    if (second === 5) queue.ack();
  });
  expect(ledger.balance.failed.least).toBe(0);
});
