// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { StreamingSystem } from '#domain/streaming/system/system.ts';
import type { RequestMessage } from '#engine/protocol.ts';
import { preferences } from '#lib/storage.ts';
import { beginWork, workInProgress } from '#state/actions/work-in-progress.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';
import { findStreaming } from '#state/stored/streaming-systems.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { channel, picture } from '#testing/streaming-pictures.ts';
import { stubWindowSize } from '#testing/window-size.ts';
import { StreamingPage } from './streaming-page.tsx';

// The router scrolls to the top, which jsdom cannot do.
vi.stubGlobal('scrollTo', () => undefined);
beforeAll(stubWindowSize);
beforeAll(loadEnglishMessages);
afterEach(() => {
  cleanup();
  queries.clear();
  preferences.remove('conclave.streaming');
});

/** Renders the page with an engine that has this system, or none. Returns the requests that it gets. */
async function show(system: StreamingSystem | null, search = '') {
  const asked: RequestMessage[] = [];
  const values: Readonly<Record<string, unknown>> = {
    findStreaming: { found: [{ clusterId: 'prod', account: 'STAN' }], connected: system ? [system.address.name] : [] },
    streamingSystem: system,
  };
  const engine = new EngineClient(
    (listener) => ({
      post: (message) => {
        if (message.type !== 'req') return;
        asked.push(message);
        const value = values[message.op] ?? null;
        queueMicrotask(() => listener.message({ type: 'res', id: message.id, ok: true, value }));
      },
      close: () => undefined,
    }),
    'b',
  );
  onTestFinished(() => engine.close());
  await findStreaming(engine);
  const routeTree = createRootRoute({ component: () => <StreamingPage noMove={<p>No move here</p>} /> });
  const history = createMemoryHistory({ initialEntries: [`/?${search}`] });
  render(
    <EngineProvider client={engine}>
      <RouterProvider router={createRouter({ routeTree, history })} />
    </EngineProvider>,
  );
  await screen.findByRole('heading', { name: 'NATS Streaming' });
  return asked;
}

async function enter(label: string, text: string) {
  await userEvent.clear(screen.getByLabelText(label));
  await userEvent.paste(text);
}

it.each([
  [false, /no WebSocket listener/],
  [true, /was lost/],
])('blames the set-up only for a connection that has never worked (worked: %s)', async (hasConnected, shown) => {
  const problem = { code: 'unreachable', url: 'ws://stan-1:8080', detail: null } as const;
  await show(picture({ link: 'reconnecting', problem, hasConnected }));
  expect((await screen.findByRole('alert')).textContent).toMatch(shown);
});

it('starts the form with a system that was found, and stores the address without its credentials', async () => {
  const asked = await show(null);
  expect(screen.getByText(/cluster ID prod are connected to this cluster, in account STAN/)).toBeDefined();
  await enter('WebSocket URLs', 'ws://ada:secret@stan-1:8080');
  await enter('Monitoring addresses', 'stan-1:8222');
  await userEvent.click(screen.getByRole('button', { name: 'Connect' }));
  expect(screen.getByText(/stan-1:8222 is not an address/)).toBeDefined();
  await enter('Monitoring addresses', 'http://stan-1:8222/streaming');
  await userEvent.click(screen.getByRole('button', { name: 'Connect' }));
  await expect.poll(() => preferences.get('conclave.streaming')).not.toBeNull();
  const address = { name: 'prod', clusterId: 'prod', urls: ['ws://stan-1:8080'], monitors: ['http://stan-1:8222'] };
  expect(asked.filter(({ op }) => op === 'connectStreaming').map(({ args }) => args)).toEqual([
    { ...address, credentials: { kind: 'password', user: 'ada', password: 'secret' }, inboxPrefix: null },
  ]);
  expect(preferences.get('conclave.streaming')).toBe(JSON.stringify(address));
});

it('does not show another system than the address names', async () => {
  await show(picture(), 'system=other');
  expect(screen.getByText('No system named other is connected')).toBeDefined();
  expect(screen.queryByTestId('streaming-headline')).toBeNull();
});

it('asks before it disconnects a system that is being moved', async () => {
  onTestFinished(beginWork({ kind: 'streamingMove', name: 'legacy', account: null }));
  const asked = await show(picture());
  const disconnects = () => asked.filter(({ op }) => op === 'disconnectStreaming').length;
  await userEvent.click(screen.getByRole('button', { name: 'Disconnect system' }));
  expect(disconnects()).toBe(0);
  workInProgress.getState().question?.answer(true);
  await expect.poll(disconnects).toBe(1);
});

it('lists the servers, the limits of the active one, and why a monitoring port fails', async () => {
  await show(picture({ monitors: [{ url: 'http://stan-2:8222', failure: 'unreachable', respondedAt: null }] }));
  const members = await screen.findAllByTestId('streaming-member');
  expect(members.map(({ dataset }) => dataset['state'])).toEqual(['active', 'standby']);
  expect(screen.getAllByText('orders.>')).toHaveLength(1);
  expect(screen.getByTestId('streaming-monitor').textContent).toMatch(/no CORS header.*use the Conclave service/);
});

it('says which server takes a channel', async () => {
  const partitions = [
    { member: 'one', patterns: ['a.*.c'], isServed: true },
    { member: 'two', patterns: ['a.b.*'], isServed: true },
    { member: 'three', patterns: ['z.>'], isServed: false },
  ];
  const channels = { at: localMs(Date.now()), isComplete: false, channels: [channel('z.1'), channel('a.b.d')] };
  await show(picture({ partitions, channels }), 'tab=partitions');
  const overlap = await screen.findByTestId('streaming-overlap');
  expect(overlap.textContent).toBe('a.*.c on one and a.b.* on two both match a.b.c.');
  expect(screen.getByText('Known channels: z.1')).toBeDefined();
  for (const [name, answer] of [
    ['a.b.d', /^two takes it/],
    ['a.b.c', /^Several servers take it: one and two/],
    ['z.9', /three, which is not serving/],
    ['q', /^No server takes it/],
    ['a.*', /^$/],
  ] as const) {
    await enter('Channel name', name);
    expect(screen.getByTestId('streaming-lookup').textContent).toMatch(answer);
  }
  expect(screen.getByText(/has no spaces, wildcards/)).toBeDefined();
});

it('finds a channel by its durable, and marks a list that is incomplete', async () => {
  const orders = channel('orders', { durable: 'invoices', pending: 10, isStalled: true }, { pending: 7 });
  const channels = { at: localMs(Date.now()), isComplete: false, channels: [channel('audit'), orders] };
  await show(picture({ channels }), 'tab=channels&filter=invoices');
  const rows = await screen.findAllByTestId('streaming-channel');
  expect(rows.map(({ dataset }) => [dataset['channel'], dataset['state']])).toEqual([['orders', 'stalled']]);
  expect(rows[0]?.textContent).toContain('17');
  expect(screen.getByText('Incomplete')).toBeDefined();
});

it('does not show unknown channels as none', async () => {
  await show(picture(), 'tab=channels');
  expect(await screen.findByText('The channels are unknown')).toBeDefined();
  expect(screen.getByText('No monitoring address is set')).toBeDefined();
});

it('says why the move is not offered, below the headline of an old picture', async () => {
  await show(picture({ at: localMs(Date.now() - 60_000) }), 'tab=move');
  expect(await screen.findByText('No move here')).toBeDefined();
  expect(screen.getByTestId('streaming-headline').dataset['state']).toBe('stale');
});
