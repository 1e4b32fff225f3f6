import { BlockList } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '#lib/result.ts';
import { requestFrom } from '#testing/http-request.ts';
import type { Place } from '#service/http/place.ts';
import { rolesFile } from './roles-file.ts';
import { proxyLease, proxyWay } from './proxy-way.ts';

async function admit(entries: Record<string, string>, name: string, groups = '', page = '', groupsSeparator = ',') {
  const proxies = new BlockList();
  proxies.addAddress('127.0.0.1');
  const lines = () => Object.entries(entries).map((fields) => rolesFile.readLine(fields.join(':')));
  const roles = () => ok(new Map(lines().flatMap((line) => (line.ok ? [line.value] : []))));
  const way = proxyWay({ userHeader: 'user', groupsHeader: 'groups', groupsSeparator, roles }, proxies, {
    warn: () => undefined,
  });
  const request = requestFrom('127.0.0.1', { user: [Buffer.from(name).toString('latin1')], groups: [groups] });
  const decision = await way.admit(request, {
    target: new URL(`http://page/?page=${page}`),
    cluster: { labelInRoles: 'prod' },
  } as unknown as Place);
  return decision?.ok === true ? decision.value : null;
}

it.each([
  ['bob', 'dev,sre', 'administrator'],
  ['bob', 'dev', 'operator'],
  ['bob', '', 'viewer'],
  ['张伟', 'sre', 'operator'],
  ['@sre', '', 'viewer'],
  ['bob', '张伟', 'viewer'],
  ['', 'sre', undefined],
  ['accounts.google.com:bob', 'dev', 'operator'],
])('"%s" of the groups "%s" has the role %s', async (name, groups, role) => {
  const entries = { '*': 'viewer', '@dev': 'operator', '@sre': 'administrator', 张伟: 'operator' } as const;
  expect((await admit(entries, name, groups))?.person).toEqual(role && { name, role });
});

it.each([
  ['orders', { role: 'operator', account: 'ORDERS' }],
  ['orders,staff', { role: 'operator', account: 'ORDERS' }],
  ['billing,orders', { role: 'operator', account: 'ORDERS' }],
  ['billing', { role: 'operator', account: 'BILLING' }],
  ['staff', { role: 'viewer' }],
])('a member of "%s" gets one line whole, the first with the highest role', async (groups, rights) => {
  const entries = { '@staff': 'viewer', '@orders': 'operator@ORDERS', '@billing': 'operator@BILLING' };
  expect((await admit(entries, 'bob', groups))?.person).toEqual({ name: 'bob', ...rights });
});

it.each(['viewer@BILLING', 'viewer'])('an admission for ORDERS ends when its line becomes %s', async (changed) => {
  const entries = { bob: 'viewer@ORDERS' };
  const admission = await admit(entries, 'bob');
  expect(await admission?.isStillValid()).toBe(true);
  entries.bob = changed;
  expect(await admission?.isStillValid()).toBe(false);
});

it('admits for a limited time, and each page as a session of its own', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const [one, other] = await Promise.all(['1', '2'].map((page) => admit({ bob: 'viewer' }, 'bob', '', page)));
  expect(one?.session).not.toBe(other?.session);
  vi.advanceTimersByTime(proxyLease - 1);
  expect(await one?.isStillValid()).toBe(true);
  vi.advanceTimersByTime(1);
  expect(await one?.isStillValid()).toBe(false);
});

it('splits groups at the separator that is given, and there only', async () => {
  const entries = { '@cn=dev,o=acme': 'operator', '@o=acme': 'administrator' };
  expect((await admit(entries, 'bob', 'all|cn=dev,o=acme', '', '|'))?.person.role).toBe('operator');
});

it.each([
  [{ '@dev': 'staging=administrator prod=viewer' }, 'viewer'],
  [{ '@dev': 'staging=administrator', '*': 'viewer' }, 'viewer'],
  [{ '@dev': 'viewer prod=operator' }, 'operator'],
  [{ '@dev': 'staging=administrator' }, undefined],
  [{ '@dev': 'administrator', bob: 'staging=viewer' }, undefined],
])('with %j, the role in prod is %s', async (entries, role) => {
  expect((await admit(entries, 'bob', 'dev'))?.person.role).toBe(role);
});
