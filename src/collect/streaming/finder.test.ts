import { expect, it, vi } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { allOpenConnections, type Client } from '#domain/cluster/model/client-list.ts';
import { err, ok } from '#lib/result.ts';
import { StreamingFinder } from './finder.ts';

const listOf = (...names: readonly string[]) => {
  const clients = names.map((name) => ({ name, account: 'APP' }) as Client);
  return ok({ at: localMs(0), unresponsive: [], isCut: false, total: clients.length, clients });
};

it('asks until it has one list, and then learns only from the unfiltered lists of pages', async () => {
  const list = vi.fn().mockResolvedValueOnce(err('noResponse'));
  const finder = new StreamingFinder(list);
  expect(await finder.find()).toEqual([]);
  list.mockResolvedValue(listOf('shop', '_NSS-a-b-general', '_NSS-a-b-send', '_NSS-a-b-general'));
  await Promise.all([finder.find(), finder.find()]);
  expect(await finder.find()).toEqual([{ clusterId: 'a-b', account: 'APP' }]);
  expect(list).toHaveBeenCalledTimes(2);
  list.mockResolvedValue(listOf());
  await finder.clients({ ...allOpenConnections, subject: 'orders' });
  expect(await finder.find()).toHaveLength(1);
  await finder.clients(allOpenConnections);
  expect(await finder.find()).toEqual([]);
});
