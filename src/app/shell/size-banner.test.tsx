// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { loadEnglishMessages } from '#testing/messages.ts';
import { Banners } from './banners.tsx';

beforeAll(loadEnglishMessages);
afterEach(cleanup);

async function show(servers: number, streams: number) {
  const engine = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'b');
  onTestFinished(() => engine.close());
  const row = { metas: [], rounds: [], summary: { servers, streams } };
  engine.rows('cluster').listing.setState({ rows: [row as never], loaded: true });
  const routeTree = createRootRoute({ component: () => <Banners controls /> });
  const router = createRouter({ routeTree, history: createMemoryHistory() });
  await router.load();
  render(
    <EngineProvider client={engine}>
      <RouterProvider router={router} />
    </EngineProvider>,
  );
}

it.each([
  [500, 10_000, undefined],
  [501, 30, 'More than 500 servers: updates may be delayed'],
  [5, 10_001, 'More than 10,000 streams: updates may be delayed'],
])('with %i servers and %i streams the banner is: %s', async (servers, streams, words) => {
  await show(servers, streams);
  expect(screen.queryByRole('alert')?.textContent).toBe(words);
});

it('the banner can be hidden', async () => {
  await show(5, 20_000);
  fireEvent.click(screen.getByRole('button', { name: 'Hide' }));
  expect(screen.queryByRole('alert')).toBeNull();
});
