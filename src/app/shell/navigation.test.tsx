// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { cleanup, render, screen, within } from '@testing-library/react';
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { loadEnglishMessages } from '#testing/messages.ts';
import { navGroups, navItems } from './nav.ts';
import { NavList } from './navigation.tsx';

// The router scrolls to the top, which jsdom cannot do.
vi.stubGlobal('scrollTo', () => undefined);
beforeAll(loadEnglishMessages);
afterEach(cleanup);

async function show(link: string, mark: HealthMark, phases: readonly string[], readingConsumers: object | null = null) {
  const engine = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'b');
  onTestFinished(() => engine.close());
  engine.state.setState({ health: 'answering', status: { link } as never });
  const groups = navGroups.map((group) => group.filter((item) => ['overview', 'streams'].includes(item.screen)));
  const row = {
    metas: [],
    problems: {
      count: phases.filter((phase) => phase === 'open').length,
      worst: phases.includes('open') ? 'P2' : null,
    },
    summary: { mark, readingConsumers, streams: 30 },
  };
  engine.rows('cluster').listing.setState({ rows: [row as never], loaded: true });
  const routeTree = createRootRoute({
    component: () => <NavList label="Main" cluster="C1" groups={groups.slice(0, 2)} rowClass="" />,
  });
  render(
    <EngineProvider client={engine}>
      <RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />
    </EngineProvider>,
  );
  const overview = await screen.findByRole('link', { name: /Overview/ });
  return {
    mark: overview.querySelector('[data-mark]')?.getAttribute('data-mark'),
    label: within(overview).queryByRole('img')?.getAttribute('aria-label'),
    streams: screen.getByRole('link', { name: /Streams/ }).textContent,
  };
}

it.each([
  ['ok', [], undefined, undefined],
  ['ok', ['quiet'], undefined, undefined],
  ['ok', ['open', 'quiet'], 'warn', '1 open problem'],
  ['crit', ['open', 'open'], 'crit', '2 open problems'],
  ['crit', [], 'crit', 'Outage or critical problem'],
] as const)('a cluster that is %s with findings %j marks Overview as %s', async (state, phases, mark, label) => {
  expect(await show('live', state, phases)).toEqual({ mark, label, streams: 'Streams30' });
});

it('counts nothing while the data is stale', async () => {
  const shown = await show('reconnecting', 'ok', ['open']);
  expect(shown).toMatchObject({ mark: 'unknown', label: 'State unknown' });
  expect(shown.streams).not.toContain('30');
});

it('is not healthy while consumers are still being read', async () => {
  expect(await show('live', 'ok', [], { read: 1, of: 2 })).toMatchObject({ mark: 'unknown' });
});

it('gives every screen a shortcut of its own', () => {
  expect(new Set(navItems.map(({ key }) => key)).size).toBe(navItems.length);
});
