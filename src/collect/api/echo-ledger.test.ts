import { expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { EchoLedger, type EchoRead } from './echo-ledger.ts';

const kib = 1024;
const limit = 64 * kib;

/** An hour in which every poll asks as often as it would without a limit. */
function hourOf(list: number, streams: number, ofConsumers: number) {
  let now = 0;
  const ledger = new EchoLedger({ now: () => localMs(now) }, () => limit);
  const sent: { at: number; bytes: number; name: string }[] = [];
  const ask = (read: EchoRead, name: string = read.kind) => {
    if (!ledger.admit(read)) return false;
    ledger.charge(read.bytes);
    sent.push({ at: now, bytes: read.bytes, name });
    return true;
  };
  for (let turn = 0; now < 3_600_000; now += 1000) {
    if (now % 5000 === 0) ask({ kind: 'list', bytes: list });
    while (ask({ kind: 'sweep', bytes: ofConsumers }, `consumers ${turn % streams}`)) turn += 1;
    if (now % 2000 === 0) for (const key of ['a', 'b']) ask({ kind: 'shown', key, bytes: 6 * kib }, key);
  }
  const total = (from: number, to: number) =>
    sent.reduce((sum, { at, bytes }) => sum + (at >= from && at <= to ? bytes : 0), 0);
  const longestGap = (of: string) => {
    const times = [0, ...sent.filter(({ name }) => name === of).map(({ at }) => at), now];
    return Math.max(...times.slice(1).map((at, index) => at - times[index]!));
  };
  const busiest = Math.max(...sent.map(({ at }) => total(at, at + 60_000)));
  return { busiest, total, longestGap, periods: ledger.periods(list, streams * ofConsumers) };
}

it.each([
  { list: 4 * kib, streams: 3 },
  { list: 25 * kib, streams: 20 },
  { list: 50 * kib, streams: 40 },
  { list: 62 * kib, streams: 40 },
])('stays within the limit in every minute, and as current as it says, with $streams streams', ({ list, streams }) => {
  const { busiest, longestGap, periods } = hourOf(list, streams, 4 * kib);
  expect(busiest).toBeLessThanOrEqual(limit);
  expect(longestGap('list')).toBeLessThanOrEqual(periods.streams + 10_000);
  expect(longestGap('consumers 1')).toBeLessThanOrEqual(periods.consumers);
  expect(Math.max(longestGap('a'), longestGap('b'))).toBeLessThan(240_000);
});

it('pays for replies that are larger than the limit with as many minutes, and starves none of them', () => {
  const { total, longestGap } = hourOf(350 * kib, 2, 200 * kib);
  expect(total(0, 3_600_000)).toBeLessThanOrEqual(60 * limit);
  for (const name of ['list', 'consumers 0', 'consumers 1', 'a']) expect(longestGap(name)).toBeLessThan(1_800_000);
});

it('makes the polls wait for what an action has added', () => {
  let now = 0;
  const ledger = new EchoLedger({ now: () => localMs(now) }, () => limit);
  const read = { kind: 'list', bytes: 10 * kib } as const;
  ledger.charge(50 * kib);
  expect(ledger.admit(read)).toBe(false);
  now = 61_000;
  expect(ledger.admit(read)).toBe(true);
});

it('stays below its ceiling, keeps the last room for a list, and reads once more when it is asked to check', () => {
  let now = 0;
  const ledger = new EchoLedger({ now: () => localMs(now) }, () => limit);
  ledger.ceiling = 100 * kib;
  const sentInAnHour = () => {
    const sent: string[] = [];
    for (const end = now + 3_600_000; now < end; now += 5000)
      for (const kind of ['list', 'sweep', 'shown', 'limits'] as const) {
        if (!ledger.admit({ kind, bytes: 5 * kib })) continue;
        ledger.charge(5 * kib);
        sent.push(kind);
      }
    return sent;
  };
  expect(sentInAnHour().at(-1)).toBe('list');
  expect(ledger.total).toBeLessThan(100 * kib);
  expect(ledger.isPaused).toBe(true);
  ledger.checkForRoom();
  expect(sentInAnHour()).toEqual(['list', 'limits']);
});
