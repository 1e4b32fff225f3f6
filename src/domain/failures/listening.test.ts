import { expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { ListeningRecord } from './listening.ts';

const [app, other] = [accountId('APP'), accountId('OTHER')];
const [first, second] = [{}, {}];

/** `ways`: of the account `APP`, one for every 10 ms from `start` on. */
function recordOf(ways: readonly (object | 'missing' | null)[], start = 0) {
  const record = new ListeningRecord();
  ways.forEach((way, index) => record.see([[app, way]], localMs(start + 10 * index)));
  return record;
}

it('has no gap while one connection brings the advisories', () => {
  const record = recordOf([null, first, first]);
  expect([record.firstListened(app), record.since(app), record.endedGaps(app)]).toEqual([10, 10, []]);
  expect([record.firstListened(other), record.since(other)]).toEqual([null, null]);
});

it('has a gap from the last time at which they were known to arrive, also between two connections', () => {
  const record = recordOf([first, first, null, first, second]);
  expect([record.endedGaps(app), record.since(app)]).toEqual([[{ from: 10, to: 40 }], 40]);
  expect(record.endedGaps(other)).toEqual([]);
});

it('takes back the time on a connection that turns out not to bring them', () => {
  const record = recordOf([first, 'missing']);
  expect([record.firstListened(null), record.since(app)]).toEqual([null, null]);
});

it.each([
  ['was listening', [first, first], 15],
  ['had stopped listening', [first, first, null], 10],
])('has a gap for a restart of a service that %s', (_, before, from) => {
  const record = recordOf([null, second], 100);
  record.restore(recordOf(before).gaps, localMs(15));
  expect([record.firstListened(app), record.endedGaps(null)]).toEqual([0, [{ from, to: 110 }]]);
});
