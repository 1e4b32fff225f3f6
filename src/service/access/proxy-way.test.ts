import { BlockList } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Role } from '../../domain/session/access/roles';
import { ok } from '../../lib/result';
import { requestFrom } from '../../testing/http-request';
import type { Place } from '../http/place';
import { proxyLease, proxyWay } from './proxy-way';

async function admit(entries: Record<string, Role>, name: string, groups = '', page = '') {
  const proxies = new BlockList();
  proxies.addAddress('127.0.0.1');
  const roles = () => ok(new Map(Object.entries(entries)));
  const way = proxyWay({ userHeader: 'user', groupsHeader: 'groups', roles }, proxies, { warn: () => undefined });
  const request = requestFrom('127.0.0.1', { user: [Buffer.from(name).toString('latin1')], groups: [groups] });
  const decision = await way.admit(request, { target: new URL(`http://page/?page=${page}`) } as Place);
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
])('"%s" of the groups "%s" has the role %s', async (name, groups, role) => {
  const entries = { '*': 'viewer', '@dev': 'operator', '@sre': 'administrator', 张伟: 'operator' } as const;
  expect((await admit(entries, name, groups))?.person).toEqual(role && { name, role });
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
