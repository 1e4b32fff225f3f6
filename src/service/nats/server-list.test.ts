import { expect, it } from 'vitest';
import { ServerList } from './server-list.ts';
import { serverAddress } from './server-urls.ts';

const configured = [serverAddress('n1')].filter((address) => address !== null);
const urls = (...hosts: string[]) => hosts.map((host) => `nats://${host}:4222`);

it('uses the servers of the last run, unless they are of another cluster', () => {
  expect(new ServerList(configured, [...urls('n1', 'n2'), 'http://n3']).fallbacks).toEqual(urls('n2'));
  expect(new ServerList(configured, urls('m1', 'm2')).fallbacks).toEqual([]);
});

it('keeps a server that is down, reports only changes, and does not grow for ever', () => {
  const reported: (readonly string[])[] = [];
  const list = new ServerList(configured, [], (all) => reported.push(all));
  list.learn(urls('n2', 'n1', 'n3'));
  list.learn(urls('n3', 'n1'));
  expect(reported).toEqual([urls('n1', 'n2', 'n3')]);
  for (const host of ['a', 'b', 'c', 'd']) list.learn(urls(host));
  expect(list.fallbacks).toEqual(urls('d', 'c', 'b'));
});
