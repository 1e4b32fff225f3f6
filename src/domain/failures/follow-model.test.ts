import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { followModel, forgetStream } from './follow-model.ts';
import { FailureLedger } from './ledger.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const consumer = consumerKey(stream, consumerName('A'));

/** The message with sequence 5 has failed. */
function failed() {
  const ledger = new FailureLedger();
  ledger.report({ consumer, sequence: 5, event: 'maxDeliveries', deliveries: 3, why: null, at: at(0), time: null });
  return { ledger, message: ledger.failures[0]! };
}

const usual = { floor: 10, delivered: 20, ackPending: 1, firstSeq: 1, created: 0, listening: 0 as number | null };

function follow(ledger: FailureLedger, change: Partial<typeof usual>): void {
  const { floor, delivered, ackPending, firstSeq, created, listening } = { ...usual, ...change };
  const source = { config: { retention: 'limits' }, group: { leadership: { kind: 'led' } }, state: { firstSeq } };
  const row = { ackFloor: { streamSeq: floor }, delivered: { streamSeq: delivered }, ackPending, created: at(created) };
  const model = { now: at(2000), streams: new Map([[stream, source]]), consumers: new Map([[consumer, row]]) };
  followModel(ledger, model as unknown as ClusterModel, () => (listening === null ? null : at(listening)));
}

it.each<[string, Partial<typeof usual>, string]>([
  ['is outstanding', {}, 'stored'],
  ['has not been delivered', { delivered: 19, ackPending: 0 }, 'stored'],
  ['is behind the ack floor', { floor: 20 }, 'processed'],
  ['was delivered, and nothing is outstanding', { ackPending: 0 }, 'processed'],
  ['may have failed unheard', { floor: 20, listening: 1500 }, 'unconfirmed'],
  ['cannot be heard to fail', { floor: 20, listening: null }, 'unconfirmed'],
  ['may have been removed by a limit', { floor: 20, firstSeq: 21 }, 'unconfirmed'],
  ['was passed by a new consumer', { floor: 20, created: 60_000 }, 'unconfirmed'],
])('a copy that %s', (_, change, outcome) => {
  const { ledger, message } = failed();
  const attempt = { run: 'r', outcome: 'sending', way: 'publish', via: stream, at: at(1000), after: 19 } as const;
  ledger.stored(message, { ...attempt, copy: null, removes: null }, 20);
  follow(ledger, change);
  expect(message.attempt?.outcome).toBe(outcome);
});

it.each([
  [5, null, 'waiting'],
  [6, null, 'gone'],
  [6, 1, 'waiting'],
])('with the first sequence %i and the kept copy %s, the message is %s', (firstSeq, kept, state) => {
  const { ledger, message } = failed();
  ledger.change(message, { kept });
  follow(ledger, { firstSeq });
  expect(message.state).toBe(state);
});

it.each([
  [null, 0],
  [1, 1],
])('after its stream is deleted, a message with the kept copy %s is listed %i times', (kept, listed) => {
  const { ledger, message } = failed();
  ledger.change(message, { kept });
  forgetStream(ledger, stream, 0);
  expect(ledger.failures).toHaveLength(listed);
});
