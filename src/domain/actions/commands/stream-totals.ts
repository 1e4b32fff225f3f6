import { compare, type Count } from '#domain/base/count.ts';

/** A stream's totals, from `state` in `backup.json` or as reported by its leader. */
export interface StreamTotals {
  readonly messages: Count;
  readonly bytes: Count;
  readonly firstSeq: Count;
  readonly lastSeq: Count;
  readonly consumers: number;
}

/**
 * Whether everything expected was restored. There may be more: servers keep accepting messages during and after a
 * backup.
 */
export function containsAll(found: Omit<StreamTotals, 'bytes'>, expected: Omit<StreamTotals, 'bytes'>): boolean {
  return (
    compare(found.messages, expected.messages) >= 0 &&
    compare(found.lastSeq, expected.lastSeq) >= 0 &&
    found.consumers >= expected.consumers
  );
}

/** Whether `found` could be a subset of what was to be restored. */
export function isPartOf(found: Omit<StreamTotals, 'bytes'>, expected: Omit<StreamTotals, 'bytes'>): boolean {
  return (
    compare(found.messages, expected.messages) <= 0 &&
    compare(found.lastSeq, expected.lastSeq) <= 0 &&
    found.consumers <= expected.consumers
  );
}
