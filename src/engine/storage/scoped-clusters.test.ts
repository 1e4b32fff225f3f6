import { expect, it } from 'vitest';
import { serverId } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { memoryKnownClusterStore } from './known-cluster-store.ts';
import { ScopedClusters } from './scoped-clusters.ts';

const fresh = { store: '~N1', clusters: [], runs: [serverId('N1')], seenAt: localMs(1), inherited: false };

function visits(mayAdopt: boolean) {
  const all = memoryKnownClusterStore();
  let now = 0;
  return async (scope?: string) => {
    const clusters = new ScopedClusters(all, { scope, systemUser: scope ? undefined : 'admin', mayAdopt });
    const settled = await clusters.settle(([known]) => known ?? { ...fresh, seenAt: localMs((now += 1)) });
    return { store: settled?.store, systemUser: clusters.systemUser };
  };
}

it('keeps each account and the whole cluster apart in a browser', async () => {
  const visit = visits(false);
  const all = async () => [await visit('A'), await visit('B'), await visit()].map(({ store }) => store);
  const stores = await all();
  expect(new Set(stores).size).toBe(3);
  expect(await all()).toEqual(stores);
});

it('lets the service carry on with more access, and keeps that state from an ordinary user', async () => {
  const visit = visits(true);
  const { store } = await visit('A');
  expect(await visit()).toMatchObject({ store });
  const demoted = await visit('A');
  expect(demoted.store).not.toBe(store);
  expect(demoted.systemUser).toBe('admin');
  expect(await visit()).toMatchObject({ store });
});
