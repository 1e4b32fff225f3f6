// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { Trend } from '#domain/cluster/trends/trend.ts';
import { clusterRow } from '#engine/session/cluster-row.ts';
import { aCluster } from '#testing/builders.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelOf } from '#testing/replay.ts';
import { unknownText } from '#text/format.ts';
import { Tiles } from './tiles.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

const model = modelOf(aCluster().withServer('n1', { storage: 512 }).poll(0), 100);

it.each([
  ['live', '512'],
  ['reconnecting', unknownText],
  ['stale', unknownText],
] as const)('without a current sample and with a %s connection, the storage is %s', async (link, figure) => {
  const cluster = { ...clusterRow(model, 'C1', null, null, null), link };
  const routeTree = createRootRoute({
    component: () => <Tiles cluster={cluster} servers={[...model.servers.values()]} trend={null} />,
  });
  render(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
  const tile = await screen.findByRole('link', { name: /^Storage/u });
  expect(tile.querySelector('.type-figure')?.textContent).toBe(figure);
});

it.each([
  [1, '1 message'],
  [2, '2 messages'],
])('%d stored is "%s"', async (latest, note) => {
  const trend = { lines: { messages: { latest, values: [] } } } as unknown as Trend;
  const routeTree = createRootRoute({
    component: () => <Tiles cluster={clusterRow(model, 'C1', null, null, null)} servers={[]} trend={trend} />,
  });
  render(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
  const tile = await screen.findByRole('link', { name: /^Streams/u });
  expect(tile.querySelector('.type-small')?.textContent).toBe(note);
});
