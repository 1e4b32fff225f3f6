import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { KeyRow } from '#domain/buckets/buckets.ts';
import { serverMs } from '#domain/base/time.ts';
import { KeyBatcher, type KnownKeys } from './key-batcher.ts';

const row = (key: string, revision = 1): KeyRow => ({ key, revision, operation: 'put', at: serverMs(0), size: 1 });
const report = (changed: readonly KeyRow[], complete = true) =>
  ({ kind: 'keys', changed, complete, cut: false }) as const;
const thousands = Array.from({ length: 6000 }, (_, index) => row(`k${index}`));

describe('watched keys', () => {
  let reported: KnownKeys[];
  let gathered: KeyBatcher;
  beforeEach(() => {
    vi.useFakeTimers();
    reported = [];
    gathered = new KeyBatcher((keys) => reported.push(keys));
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  it('are emitted on every report while there are few', () => {
    gathered.add(report([row('b')], false));
    gathered.add(report([row('a')]));
    gathered.add(report([row('a', 2)], false));
    expect(reported.map(({ rows }) => rows.map(({ key, revision }) => `${key}${revision}`).join(' '))).toEqual([
      'b1',
      'a1 b1',
      'a2 b1',
    ]);
    expect(reported.map(({ complete }) => complete)).toEqual([false, true, true]);
  });

  it('are emitted once per second when there are many, and when the list is complete', () => {
    gathered.add(report(thousands, false));
    gathered.add(report([row('k7', 2)], false));
    gathered.add(report([row('k7', 3)], false));
    expect(reported).toHaveLength(1);
    gathered.add(report([row('z')]));
    expect(reported).toHaveLength(2);
    expect(reported[1]?.rows.find(({ key }) => key === 'k7')?.revision).toBe(3);
    gathered.add(report([row('k8', 2)]));
    vi.advanceTimersByTime(999);
    expect(reported).toHaveLength(2);
    vi.advanceTimersByTime(1);
    expect(reported).toHaveLength(3);
    // After a quiet second, a single change is emitted immediately.
    vi.advanceTimersByTime(5000);
    gathered.add(report([row('k9', 2)]));
    vi.advanceTimersByTime(0);
    expect(reported).toHaveLength(4);
  });

  it('are emitted on flush, and not after stopping', () => {
    gathered.add(report(thousands, false));
    gathered.add(report([row('a')], false));
    gathered.flush();
    expect(reported.at(-1)?.rows).toHaveLength(6001);
    gathered.add(report([row('b')], false));
    gathered.stop();
    vi.advanceTimersByTime(5000);
    expect(reported.at(-1)?.rows).toHaveLength(6001);
  });
});
