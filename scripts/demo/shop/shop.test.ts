import { expect, test } from 'vitest';
import { edgeWorkload } from '#scripts/demo/edge-assets.ts';
import { realisticWorkload } from '#scripts/demo/realistic.ts';
import { orderApplications } from './orders.ts';
import { storefrontApplications } from './storefront.ts';
import { shopAssets, superShopAssets } from './streams.ts';
import { Troubles } from './troubles.ts';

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
