import { describe, expect, it } from 'vitest';
import {
  formatAge,
  formatBytes,
  formatBytesParts,
  formatCount,
  formatCountParts,
  formatDuration,
  formatLastSeen,
  formatRateParts,
  formatShare,
  formatTallyParts,
  joinValueAndUnit,
} from './format.ts';
import { formatClock, formatExact, formatMoment } from './locale.ts';

describe('format', () => {
  it('groups the digits of a count, even beyond the safe integer range', () => {
    expect(formatCount(328917)).toBe('328,917');
    expect(formatCount(18446744073709551615n)).toBe('18,446,744,073,709,551,615');
  });

  it('shows an unknown value as a dash, never as zero', () => {
    expect([formatCount(null), formatBytes(null), formatShare(null), joinValueAndUnit(formatRateParts(null))]).toEqual([
      '—',
      '—',
      '—',
      '—',
    ]);
  });

  it('abbreviates to three significant digits and keeps the exact value', () => {
    expect(formatCountParts(1234)).toEqual({ value: '1.23', unit: 'k', exact: '1,234' });
    expect(formatBytesParts(2083059138)).toEqual({ value: '1.94', unit: 'GiB', exact: '2,083,059,138 B' });
    expect(joinValueAndUnit(formatCountParts(980))).toBe('980');
  });

  it('switches to the next unit before a value would round to 1,000 or 1,024', () => {
    expect(joinValueAndUnit(formatCountParts(999_999))).toBe('1.00 M');
    expect(formatBytes(1024 * 1024 - 1)).toBe('1.00 MiB');
    expect(formatBytes(1023)).toBe('1,023 B');
  });

  it('keeps a small rate visible', () => {
    expect(joinValueAndUnit(formatRateParts(0.4))).toBe('0.4 /s');
    expect(joinValueAndUnit(formatRateParts(0))).toBe('0 /s');
    expect(joinValueAndUnit(formatRateParts(1200))).toBe('1.20 k/s');
  });

  it('never rounds a partial share to none or all', () => {
    expect([0, 0.001, 0.31, 0.999, 1].map(formatShare)).toEqual(['0%', '<1%', '31%', '99%', '100%']);
  });

  it('shows durations in at most two units', () => {
    expect([400, 14_000, 300_000, 12_000_000, 352_800_000].map(formatDuration)).toEqual([
      '400 ms',
      '14 s',
      '5 min',
      '3 h 20 min',
      '4 d 2 h',
    ]);
    expect(formatDuration(59_600)).toBe('1 min');
  });

  it('shows sub-second durations in milliseconds, and never rounds one down to zero', () => {
    expect([0, 0.2, 1, 31, 999, 999.7, 4_400].map(formatDuration)).toEqual([
      '0 ms',
      '<1 ms',
      '1 ms',
      '31 ms',
      '999 ms',
      '1.0 s',
      '4.4 s',
    ]);
  });

  it('shows the time since a server was seen in tenths of a second', () => {
    expect([0, 49, 50, 340, 999, 4_000, 14_000].map(formatLastSeen)).toEqual([
      '<0.1 s',
      '<0.1 s',
      '0.1 s',
      '0.3 s',
      '1.0 s',
      '4.0 s',
      '14 s',
    ]);
  });

  it('shows every digit of a counter until it outgrows its column, then keeps them for the tooltip', () => {
    expect(formatTallyParts(null).value).toBe('—');
    expect(formatTallyParts(9_999_999)).toEqual({ value: '9,999,999', unit: '', exact: '9,999,999' });
    expect(formatTallyParts(1_234_567_890)).toEqual({ value: '1.23', unit: 'G', exact: '1,234,567,890' });
  });

  it('shows ages in whole seconds', () => {
    expect([0, 999, 1000, 59_999, 60_000].map(formatAge)).toEqual(['<1 s', '<1 s', '1 s', '59 s', '1 min']);
  });

  it("shows timestamps in the browser's time zone, exact ones with milliseconds", () => {
    const at = new Date(2026, 10, 21, 1, 3, 46, 912).getTime();
    expect(formatClock(at)).toBe('01:03:46');
    expect(formatMoment(at)).toBe('2026-11-21 01:03:46');
    expect(formatExact(at)).toContain('01:03:46.912');
  });
});
