import { expect, it } from 'vitest';
import { position, worker } from '#testing/work-states.ts';
import { blockedRange, blockingMessage } from './blocking-message.ts';

const rangeOf = (floor: number, config: Parameters<typeof worker>[1] = {}) =>
  blockedRange(worker({ ackFloor: position(floor), delivered: position(20), ackPending: 1 }, config))!;

it('claims only what the ack floor and the configuration show', () => {
  expect(blockedRange(worker({ ackPending: 0 }))).toBeNull();
  expect(rangeOf(16)).toEqual({ from: 17, to: 20, filters: ['>'], isCertain: true });
  expect(rangeOf(0, { deliverPolicy: 'by_start_sequence', other: { opt_start_seq: 4 } }).from).toBe(4);
  expect(rangeOf(0, { deliverPolicy: 'new' }).filters).toEqual([]);
  expect(rangeOf(16, { maxDeliver: 5 }).isCertain).toBe(false);
});

it('takes the oldest of all filters, if it was delivered', () => {
  expect(blockingMessage(rangeOf(0), [{ seq: 9 }, { seq: 3 }])).toEqual({ seq: 3 });
  expect(blockingMessage(rangeOf(0), [{ seq: 21 }])).toBeNull();
});
