import { describe, expect, it } from 'vitest';
import { containsAll, isPartOf } from './stream-totals.ts';

const expected = { messages: 10, firstSeq: 2, lastSeq: 12, consumers: 1 };

describe('the contents of a restored stream', () => {
  it('cover the backup when nothing is missing, even if more has arrived', () => {
    expect(containsAll(expected, expected)).toBe(true);
    expect(containsAll({ ...expected, messages: 11, lastSeq: 13, consumers: 2 }, expected)).toBe(true);
    expect(containsAll({ ...expected, messages: 9 }, expected)).toBe(false);
    expect(containsAll({ ...expected, lastSeq: 11 }, expected)).toBe(false);
    expect(containsAll({ ...expected, consumers: 0 }, expected)).toBe(false);
    expect(containsAll({ ...expected, lastSeq: 2n ** 60n }, { ...expected, lastSeq: 2n ** 60n + 1n })).toBe(false);
  });

  it('can be part of the backup when nothing exceeds it', () => {
    expect(isPartOf({ messages: 0, firstSeq: 0, lastSeq: 0, consumers: 0 }, expected)).toBe(true);
    expect(isPartOf(expected, expected)).toBe(true);
    expect(isPartOf({ ...expected, messages: 11 }, expected)).toBe(false);
    expect(isPartOf({ ...expected, lastSeq: 13 }, expected)).toBe(false);
    expect(isPartOf({ ...expected, consumers: 2 }, expected)).toBe(false);
  });
});
