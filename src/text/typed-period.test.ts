import { afterEach, beforeEach, expect, it } from 'vitest';
import { setTimeZone, setUtc } from './locale.ts';
import { readPeriod, typedTime } from './typed-period.ts';

const now = Date.parse('2026-10-25T08:00:00Z');
const read = (from: string, to = '') => {
  const period = readPeriod(from, to, now);
  return period.ok
    ? [period.value.from, period.value.to].map((at) => new Date(at).toISOString().slice(5, 19)).join(' ')
    : period.error;
};

// Summer time ended there at 01:00 UTC that night.
beforeEach(() => setTimeZone('Europe/Berlin'));
afterEach(() => {
  setUtc(false);
  setTimeZone(null);
});

it.each([
  ['03:10', '', '10-25T01:55:00 10-25T02:25:00'],
  ['０３：１０', '', '10-25T01:55:00 10-25T02:25:00'],
  ['11:30 pm', '4:00', '10-24T21:30:00 10-25T03:00:00'],
  ['03:10 UTC', '03:20', '10-25T03:10:00 10-25T03:20:00'],
  ['2026/10/20 03:10:07.123456', '2026-10-20 03:11:00.000 GMT+2', '10-20T01:10:07 10-20T01:11:00'],
  ['2026-10-20T03:10:00-05:30', String(now), '10-20T08:40:00 10-25T08:00:00'],
  ['2026-10-25', '', '10-24T22:00:00 10-25T23:00:00'],
  ['2026-02-31 03:10', '', 'from'],
  ['24:10', '', 'from'],
  ['', '', 'from'],
  ['03:10', 'later', 'to'],
  ['03:10', '2026-10-01', 'order'],
])('reads "%s" to "%s"', (from, to, expected) => {
  expect(read(from, to)).toBe(expected);
});

it.each([
  ['03:10-03:40', '10-25T02:10:00 10-25T02:40:00'],
  ['03:10-05:00', '10-25T02:10:00 10-25T04:00:00'],
  ['03:10 – 03:40 UTC', '10-25T03:10:00 10-25T03:40:00'],
  ['03:10:22-03:40', '10-25T02:10:22 10-25T02:40:00'],
  ['03:10:00-03:30:00', '10-25T02:10:00 10-25T02:30:00'],
  ['2026-10-20 23:50 to 00:10', '10-20T21:50:00 10-20T22:10:00'],
  ['2026-10-20 03:10 - 2026-10-21 03:10', '10-20T01:10:00 10-21T01:10:00'],
  ['2026-10-20..2026-10-21', '10-19T22:00:00 10-21T22:00:00'],
  ['3:10-3:40 pm', '10-24T13:10:00 10-24T13:40:00'],
  ['11:50-12:10 pm', '10-24T09:50:00 10-24T10:10:00'],
  ['03:10至03:40', '10-25T02:10:00 10-25T02:40:00'],
  ['Oct 20 03:10-03:40', '10-20T01:10:00 10-20T01:40:00'],
  ['Oct 20 03:10 to Oct 21 03:40', '10-20T01:10:00 10-21T01:40:00'],
  ['03:10-03:75', 'from'],
])('reads the range "%s", whatever end the form still holds', (range, expected) => {
  expect([read(range), read(range, '2026-10-01')]).toEqual([expected, expected]);
});

it.each([
  ['Oct 20 05:10:22', '10-20T03:10:22'],
  ['Oct 20 05:10:22 host nats-server[812]: [812] 2026/10/20 03:10:22.5 [WRN] Slow Consumer', '10-20T03:10:22'],
  ['Dec 31 04:10:22', '12-31T03:10:22'],
  ['[1] 2026/10/20 05:10:22.123456 [WRN] 10.0.0.7:4222 - cid:5 - 03:40 left', '10-20T03:10:22'],
  ['2026-10-20 03:10:22 +0000 UTC', '10-20T03:10:22'],
  ['2026-10-19 22:10:22.123456789 -0500 CDT m=+0.001', '10-20T03:10:22'],
  ['2026-10-19 22:10:22-05:00', '10-20T03:10:22'],
  ['2026-10-19T22:10-05:00', '10-20T03:10:00'],
  ['2026-10-19 22:10 -05:00', '10-20T03:10:00'],
  ['2026-10-19T22:10:22-05:00 host nats-server[812]: Server is ready', '10-20T03:10:22'],
  ['{"time":"2026-10-20T03:10:22.123Z","level":"warn"}', '10-20T03:10:22'],
  ['Active: failed since Mon 2026-10-19 20:10:22 PDT; 5 days ago', '10-20T03:10:22'],
  ['Tue Oct 20 03:10:22 AM UTC 2026', '10-20T03:10:22'],
  ['Tue, 20 Oct 2026 03:10:22 GMT', '10-20T03:10:22'],
  ['10.0.0.7 - - [20/Oct/2026:04:10:22 +0100] "GET / HTTP/1.1" 200', '10-20T03:10:22'],
  ['W1020 05:10:22.123456 1 reflector.go:561] failed', '10-20T03:10:22'],
  ['Oct 20, 2026, 3:10:22 PM', '10-20T13:10:22'],
  ['1792465822', '10-20T03:10:22'],
])('finds the time in "%s"', (pasted, expected) => {
  const period = readPeriod(pasted, '', now);
  const middle = period.ok ? (period.value.from + period.value.to) / 2 : Infinity;
  expect([middle < now, new Date(middle).toISOString().slice(5, 19)]).toEqual([true, expected]);
});

it.each(['Tue 2026-10-20 03:10:22 CST', 'Feb 31 03:10:22', 'Server is ready'])('does not guess at "%s"', (pasted) => {
  expect(read(pasted)).toBe('from');
});

it('reads and writes UTC while that is shown', () => {
  expect(typedTime(now)).toBe('2026-10-25 09:00:00');
  setUtc(true);
  expect(typedTime(now)).toBe('2026-10-25 08:00:00');
  expect(read('03:10', '03:20')).toBe('10-25T03:10:00 10-25T03:20:00');
});
