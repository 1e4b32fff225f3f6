import { expect, it } from 'vitest';
import { exactly, none } from '#domain/cluster/balance/bounds.ts';
import { uncounted, type CopyBalance } from './copy-balance.ts';
import { sitePairsOf } from './site-pairs.ts';

const copy = (from: string, more: Partial<CopyBalance> = {}) =>
  ({
    key: from,
    from,
    to: 'hub',
    state: 'even',
    outOfView: null,
    rate: 2,
    waiting: none,
    skipped: none,
    forecast: null,
    ...more,
  }) as CopyBalance;
const cut = (left: number | null): Partial<CopyBalance> => ({
  state: 'silent',
  outOfView: 'upstream',
  waiting: uncounted,
  forecast: { waiting: 40, loss: left === null ? null : { left, setting: 'max_msgs' } },
});

it('the site that loses messages soonest comes first, and a healthy one last', () => {
  const copies = [
    copy('edge10'),
    copy('edge9'),
    copy('behind', { state: 'behind', waiting: exactly(5) }),
    copy('skipped', { skipped: exactly(1) }),
    copy('roomy', cut(null)),
    copy('later', cut(9000)),
    copy('soon', cut(10)),
  ];
  expect(sitePairsOf(copies).map(({ from }) => from)).toEqual([
    'soon',
    'later',
    'roomy',
    'skipped',
    'behind',
    'edge9',
    'edge10',
  ]);
});

it('the backlog of a site is no more certain than its least certain flow', () => {
  const waiting = (...parts: Partial<CopyBalance>[]) =>
    sitePairsOf(parts.map((part) => copy('edge', part)))[0]?.waiting;
  const behind = { state: 'behind', waiting: exactly(5) } as const;
  const unseen = { state: 'unverified', waiting: uncounted } as const;
  expect(waiting({}, behind)).toEqual({ count: 5, kind: 'counted' });
  expect(waiting(unseen, behind)).toEqual({ count: 5, kind: 'atLeast' });
  expect(waiting(cut(null), behind)).toEqual({ count: 45, kind: 'estimate' });
  expect(waiting({}, unseen)).toBeNull();
});

it('a link that copies nothing adds nothing to the rate between its sites', () => {
  const silent = copy('edge', { state: 'silent', rate: 8.9 });
  expect(sitePairsOf([silent])[0]?.rate).toBeNull();
  expect(sitePairsOf([silent, copy('edge')])[0]?.rate).toBe(2);
});
