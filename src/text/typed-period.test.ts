import { afterEach, beforeEach, expect, it } from 'vitest';
import { setTimeZone, setUtc } from './locale';
import { readPeriod, typedTime } from './typed-period';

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

it('reads and writes UTC while that is shown', () => {
  expect(typedTime(now)).toBe('2026-10-25 09:00:00');
  setUtc(true);
  expect(typedTime(now)).toBe('2026-10-25 08:00:00');
  expect(read('03:10', '03:20')).toBe('10-25T03:10:00 10-25T03:20:00');
});
