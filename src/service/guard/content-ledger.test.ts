import { expect, it, vi } from 'vitest';
import { contentLimits } from '#contract/limits.ts';
import { accountId } from '#domain/base/ids.ts';
import { ContentLedger, newContentTotal } from './content-ledger.ts';

it('limits an account, then the tenants of all clusters, and keeps the rest for those who run them', () => {
  const [total, warn] = [newContentTotal(), vi.fn()];
  const [eu, us] = [new ContentLedger(total, { warn }), new ContentLedger(total, { warn })];
  const holder = { account: accountId('A'), isTenant: true, person: 'ann' };
  const [first, second, elsewhere, staff] = [
    eu.lease(holder),
    eu.lease(holder),
    us.lease(holder),
    eu.lease({ ...holder, isTenant: false }),
  ];
  expect(first.grow(contentLimits.account)).toBeNull();
  expect(second.grow(1)).toMatchObject({ of: 'account' });
  expect(elsewhere.grow(contentLimits.allTenants - contentLimits.account)).toBeNull();
  expect(elsewhere.grow(1)).toMatchObject({ of: 'service' });
  expect(staff.grow(contentLimits.service - contentLimits.allTenants)).toBeNull();
  first.release();
  expect(second.grow(1)).toBeNull();
  for (const lease of [first, second, elsewhere, staff]) lease.release();
  expect(total[0]).toBe(0);
  expect(warn).toHaveBeenCalledOnce();
});

it('has room for a third and a fourth tenant while two take all that they get', () => {
  const ledger = new ContentLedger(newContentTotal(), { warn: vi.fn() });
  const read = (name: string) =>
    ledger.lease({ account: accountId(name), isTenant: true, person: 'ann' }).grow(16 * 2 ** 20);
  const granted = ['A', 'B', 'C', 'D'].map(
    (name) => Array.from({ length: 10 }, () => read(name)).filter((refusal) => refusal === null).length,
  );
  expect(granted).toEqual([5, 2, 1, 1]);
});

it("gives another account's page the next turn, although thirty pages of one account have asked before it", async () => {
  const ledger = new ContentLedger(newContentTotal(), { warn: vi.fn() });
  const served: string[] = [];
  const work = async (name: string, pieces: number) => {
    const lease = ledger.lease({ account: accountId(name), isTenant: true, person: 'ann' });
    for (let piece = 0; piece < pieces; piece += 1) await lease.turn().then(() => served.push(name));
  };
  await Promise.all([...Array.from({ length: 30 }, () => work('A', 1)), work('B', 3)]);
  expect(served.join('')).toBe(`ABABAB${'A'.repeat(27)}`);
  await work('C', 1);
  expect(served.at(-1)).toBe('C');
});
