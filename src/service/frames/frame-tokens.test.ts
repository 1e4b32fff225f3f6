import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { err, ok } from '#lib/result.ts';
import { digest } from '#service/access/secrets.ts';
import { FrameTokens } from './frame-tokens.ts';

const alice: Person = { name: 'alice', role: 'operator', account: accountId('ORDERS') };
const namesake: Person = { ...alice, account: accountId('BILLING') };

function setUp() {
  const world = { now: 0, isIssuerValid: true };
  const tokens = new FrameTokens(() => world.now, { inAll: 4, ofAccount: 3, ofPerson: 2 });
  const order = (person = alice, cluster = 'eu') =>
    tokens.issue({ person, cluster, lifetime: 1000, isIssuerValid: () => Promise.resolve(world.isIssuerValid) });
  const issue = (person = alice, cluster = 'eu') => {
    const issued = order(person, cluster);
    if (!issued.ok) throw new Error(issued.error);
    return { ...issued.value, holder: (at = cluster) => tokens.holderOf(digest(issued.value.value), at) };
  };
  return { world, tokens, order, issue };
}

it('admits to its own cluster until it expires, and is forgotten a day later', async () => {
  const { world, issue } = setUp();
  const token = issue();
  world.now = 999;
  expect([await token.holder(), await token.holder('us')]).toEqual([ok(alice), err('unknown')]);
  world.now = token.expiresAt;
  issue();
  expect(await token.holder()).toEqual(err('expired'));
  world.now += 24 * 3_600_000;
  issue();
  expect(await token.holder()).toEqual(err('unknown'));
});

it('is revoked only in its own cluster, and ends with its issuer', async () => {
  const { world, tokens, issue } = setUp();
  const [eu, us] = [issue(), issue(alice, 'us')];
  expect([tokens.revoke('eu', () => true), tokens.revoke('eu', () => true)]).toMatchObject([[{ id: eu.id }], []]);
  expect([await eu.holder(), await us.holder()]).toEqual([err('revoked'), ok(alice)]);
  world.isIssuerValid = false;
  expect(await us.holder()).toEqual(err('revoked'));
});

it('limits valid tokens for each person, each account and in all, and never drops a valid one', async () => {
  const { world, tokens, order, issue } = setUp();
  const [first, second] = [issue(), issue()];
  expect(order()).toEqual(err('ofPerson'));
  issue({ ...alice, name: 'bob' });
  expect(order({ ...alice, name: 'carol' })).toEqual(err('ofAccount'));
  issue(namesake);
  expect(order(namesake)).toEqual(err('inAll'));
  tokens.revoke('eu', ({ id }) => id === second.id);
  issue(namesake);
  expect([await first.holder(), await second.holder()]).toEqual([ok(alice), err('unknown')]);
  world.now = 1000;
  expect([order().ok, order().ok]).toEqual([true, true]);
});

it('keeps no token', () => {
  const { tokens, issue } = setUp();
  const { value } = issue();
  const kept: unknown[] = [];
  tokens.revoke('eu', (token) => kept.push(token) < 0);
  expect(inspect(kept)).toContain('alice');
  expect(inspect(kept)).not.toContain(value);
});
