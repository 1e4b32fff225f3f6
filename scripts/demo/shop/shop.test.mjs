// @ts-check
import { afterEach, expect, test, vi } from 'vitest';
import { edgeWorkload } from '../edge-assets.mjs';
import { realisticWorkload } from '../realistic.mjs';
import { orderApplications } from './orders.mjs';
import { storefrontApplications } from './storefront.mjs';
import { shopAssets, superShopAssets } from './streams.mjs';
import { Troubles } from './troubles.mjs';

afterEach(() => vi.useRealTimers());

test('no demo turns off a rule', () => {
  const all = [shopAssets, superShopAssets, realisticWorkload, edgeWorkload].flatMap(({ streams, sites }) => [
    ...streams,
    ...(sites ? [...sites.streamsAt('edge1'), ...sites.copiesOf(['edge1'])] : []),
  ]);
  expect(JSON.stringify(all)).not.toContain('io.nats.monitor.enabled');
});

test('every consumer of the shop has one worker in its account', () => {
  const consumers = shopAssets.streams.flatMap(({ account, config, consumers = [] }) =>
    consumers.map(({ durable_name: name }) => `${account} ${config.name} ${name}`),
  );
  const workers = [...orderApplications(new Troubles()), ...storefrontApplications].flatMap(
    ({ account, workers = [] }) => workers.map(({ stream, consumer }) => `${account} ${stream} ${consumer}`),
  );
  expect(workers.sort()).toEqual(consumers.sort());
});

test('a failing payment counts until it is terminated, or stays away while others arrive', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const troubles = new Troubles();
  const message = { seq: 7, term: vi.fn() };
  expect(() => troubles.rejectPayment(message)).toThrow('amount');
  troubles.notePayment();
  vi.advanceTimersByTime(60_000);
  expect(troubles.hasFailingPayment).toBe(true);
  troubles.notePayment();
  expect(troubles.hasFailingPayment).toBe(false);

  expect(() => troubles.rejectPayment(message)).toThrow('amount');
  troubles.givesUp = true;
  troubles.rejectPayment(message);
  expect(message.term).toHaveBeenCalledOnce();
  expect(troubles.hasFailingPayment).toBe(false);
});
