import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { count } from '#domain/base/count.ts';
import { wordsOf } from './draft.ts';
import { bytesText, durationText, parseBytes, parseCount, parseDuration, parseTimestamp } from './units.ts';

const value = <T>(read: { ok: true; value: T } | { ok: false; error: string }): T | string =>
  read.ok ? read.value : read.error;

describe('parsing sizes', () => {
  it.each([
    ['500', 500],
    ['10GiB', 10_737_418_240],
    ['10 gib', 10_737_418_240],
    ['10G', 10_737_418_240],
    ['10GB', 10_000_000_000],
    ['1.5MiB', 1_572_864],
    ['2 gigabytes', 2_000_000_000],
    ['10Gi', 10_737_418_240],
    ['512 bytes', 512],
    ['512字节', 512],
    ['.5k', 512],
    ['1,000,000', 1_000_000],
    ['1_000', 1_000],
    ['1 048 576', 1_048_576],
    ['-1', -1],
    ['8191PiB', 9_222_246_136_947_933_184n],
  ])('%s', (text, bytes) => {
    expect(value(parseBytes(text))).toBe(bytes);
  });

  it.each([
    ['', 'notNumber'],
    ['GiB', 'notNumber'],
    ['ten', 'notNumber'],
    ['1e9', 'notNumber'],
    ['1,00', 'comma'],
    ['1,5 GB', 'comma'],
    ['1 constructor', 'unknownUnit'],
    ['10 XiB', 'unknownUnit'],
    ['0.5', 'notWhole'],
    ['0.1KiB', 'notWhole'],
  ])('rejects %s: %s', (text, fault) => {
    expect(value(parseBytes(text))).toBe(fault);
  });

  test.prop([fc.bigInt({ min: 0n, max: 2n ** 63n })])('round-trips a formatted size exactly', (bytes) => {
    expect(value(parseBytes(bytesText(count(bytes))))).toBe(count(bytes));
  });

  it('takes the largest unit that fits exactly', () => {
    expect(bytesText(10_737_418_240)).toBe('10GiB');
    expect(bytesText(1000)).toBe('1000');
  });
});

describe('parsing counts', () => {
  it.each([
    ['250', 250],
    ['1,000,000', 1_000_000],
    ['2.5M', 2_500_000],
    ['1k', 1_000],
    ['2 million', 2_000_000],
    ['10万', 100_000],
    ['18446744073709551615', 18_446_744_073_709_551_615n],
  ])('%s', (text, amount) => {
    expect(value(parseCount(text))).toBe(amount);
  });

  it.each([
    ['1.5', 'notWhole'],
    ['1KiB', 'unknownUnit'],
    ['many', 'notNumber'],
  ])('rejects %s: %s', (text, fault) => {
    expect(value(parseCount(text))).toBe(fault);
  });
});

describe('parsing durations', () => {
  it.each([
    ['2m', 120_000_000_000],
    ['36h', 129_600_000_000_000],
    ['1h30m', 5_400_000_000_000],
    ['1h 30m', 5_400_000_000_000],
    ['1.5h', 5_400_000_000_000],
    ['7d', 604_800_000_000_000],
    ['1y', 31_536_000_000_000_000n],
    ['100ms', 100_000_000],
    ['5µs', 5_000],
    ['5us', 5_000],
    ['1ns', 1],
    ['7 days', 604_800_000_000_000],
    ['1 Week', 604_800_000_000_000],
    ['7天', 604_800_000_000_000],
    ['1.5 hours', 5_400_000_000_000],
    ['90 min', 5_400_000_000_000],
    ['90 Minutes', 5_400_000_000_000],
    ['1小时30分钟', 5_400_000_000_000],
    ['1 day 12 hours', 129_600_000_000_000],
    ['1 day and 12 hours', 129_600_000_000_000],
    ['0', 0],
    ['-1s', -1_000_000_000],
  ])('%s', (text, ns) => {
    expect(value(parseDuration(text))).toBe(ns);
  });

  it.each([
    ['30', 'unitMissing'],
    ['1h30', 'unitMissing'],
    ['1mo', 'months'],
    ['1 month', 'months'],
    ['1 year 6 Months', 'months'],
    ['3个月', 'months'],
    ['1,5 hours', 'comma'],
    ['2 fortnights', 'unknownUnit'],
    // The `nats` CLI reads this as a month.
    ['1M', 'months'],
    ['.5ns', 'notWhole'],
    ['soon', 'notNumber'],
    ['', 'notNumber'],
    ['1h, 2h', 'notNumber'],
  ])('rejects %s: %s', (text, fault) => {
    expect(value(parseDuration(text))).toBe(fault);
  });

  it('keeps each number of a list with its unit', () => {
    expect(wordsOf('1 second, 10 s;1m 2m ')).toEqual(['1 second', '10 s', '1m', '2m']);
  });

  test.prop([fc.bigInt({ min: 0n, max: 2n ** 63n })])('round-trips a formatted duration exactly', (ns) => {
    expect(value(parseDuration(durationText(count(ns))))).toBe(count(ns));
  });

  it('takes the largest unit that fits exactly', () => {
    expect(durationText(129_600_000_000_000)).toBe('36h');
    expect(durationText(2_592_000_000_000_000)).toBe('30d');
    expect(durationText(5_400_000_000_000)).toBe('90m');
  });
});

describe('parsing timestamps', () => {
  it.each([
    ['2026-01-02T03:04:05.123456789Z', '2026-01-02T03:04:05.123456789Z'],
    ['2026-01-02T03:04:05+02:00', '2026-01-02T03:04:05+02:00'],
    ['2026-01-31 14:00', '2026-01-31T14:00:00Z'],
    ['2026-01-31', '2026-01-31T00:00:00Z'],
    ['2026-01-31 14:00 +02:00', '2026-01-31T14:00:00+02:00'],
  ])('%s', (text, moment) => {
    expect(value(parseTimestamp(text))).toBe(moment);
  });

  it.each(['tomorrow', '2026-02-30', '2026-13-01', '2026-01-01 24:00', '2026-01-01 25:00', ''])(
    'rejects %s',
    (text) => {
      expect(value(parseTimestamp(text))).toBe('notTime');
    },
  );
});
