import { expect, it } from 'vitest';
import type { Bounds } from '#domain/cluster/balance/bounds.ts';
import type { LinkLedger } from './link-ledger.ts';
import { settle } from './settlement.ts';

/** Two sources whose work queues have each removed two messages since the last settlement, of which three are missing. */
function leastSkipped(first: object, second: object = first) {
  const least: number[] = [];
  const link = (own: object) => ({
    ...{ gone: { count: 2, setting: null }, carried: 0, wasCut: false, isReported: false, doubted: 0 },
    latest: { after: {}, stream: { config: { subjects: [] } } },
    upstream: { latest: { state: { messages: 0, lastSeq: 100 } } },
    settle: (skipped: Bounds) => least.push(skipped.least),
    ...own,
  });
  const { proven } = settle([first, second].map(link) as unknown as LinkLedger[], {
    shortfall: 3,
    open: 0,
    isExact: true,
  });
  expect(proven?.count).toBe(3);
  return least;
}

it('gives each link with a reported position what the other cannot have skipped', () => {
  expect(leastSkipped({ isReported: true })).toEqual([1, 1]);
});

it('blames no link that stayed in contact for what an inferred position may have hidden earlier', () => {
  expect(leastSkipped({})).toEqual([0, 0]);
  expect(leastSkipped({ wasCut: true }, {})).toEqual([1, 0]);
});
