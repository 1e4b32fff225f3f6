import { expect, it } from 'vitest';
import { Watch } from '../../../testing/rule-table';
import { position, work, worker } from '../../../testing/work-states';
import { Reach } from './reach';

/** An R3 interest stream whose consumer keeps up. Five of its reports are changed. */
function discardedAfter(state: object, consumer: object = {}) {
  const [watch, reach] = [new Watch(() => []), new Reach()];
  for (let poll = 0; poll < 15; poll += 1) {
    const [lastSeq, isChanged] = [9000 + 20 * poll, poll >= 5 && poll < 10];
    const S = {
      config: { retention: 'interest' } as const,
      state: { messages: 0, firstSeq: lastSeq + 1, lastSeq, ...(isChanged && state) },
      consumers: [worker({ delivered: position(lastSeq), ackFloor: position(lastSeq), ...(isChanged && consumer) })],
    };
    const ledger = [...watch.keep(work({ S }), 2000).replay.balances.consumerLedgers.values()][0]!;
    const { stream } = ledger.latest;
    ledger.latest = { ...ledger.latest, stream: { ...stream, config: { ...stream.config, replicas: 3 } } };
    reach.enter(ledger.latest.stream, [ledger]);
  }
  return reach.discarded.least;
}

it.each([
  ['starts empty', { lastSeq: 0, firstSeq: 0 }],
  ['still has acknowledged messages', { messages: 5000, firstSeq: 1 }],
])('takes nothing for discarded when a replica that %s catches up', (_, behind) => {
  expect(discardedAfter(behind)).toBe(0);
});

it('allows for outstanding messages that the replicated position does not include yet', () => {
  expect(discardedAfter({}, { ackPending: 124 })).toBe(0);
});

it('finds messages that came and went without a delivery', () => {
  expect(discardedAfter({ lastSeq: 10_000, firstSeq: 10_001 })).toBeGreaterThan(800);
});
