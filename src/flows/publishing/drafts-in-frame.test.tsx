// @vitest-environment jsdom
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, render, renderHook } from '@testing-library/react';
import * as v from 'valibot';
import { afterEach, beforeAll, beforeEach, expect, it, vi, type MockInstance } from 'vitest';
import { FrameRoutes } from '#app/frame/frame-routes.ts';
import { FrameSession } from '#app/frame/frame-session.tsx';
import type { FrameView } from '#app/frame/frame-view.tsx';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { emptyDraft } from '#domain/publishing/publish-draft.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import { ok } from '#lib/result.ts';
import { confineStorage } from '#lib/storage.ts';
import { useJob, type JobControl } from '#state/actions/use-job.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { frameSettings } from '#state/frame.ts';
import type { TokenRefusal } from '#state/sign-in/token-sign-in.ts';
import { keptInput, reloadWithInput } from '#state/stored/kept-input.ts';
import { saveChoice, useColumnChoice } from '#ui/data-table/column-choice.ts';
import { usePublishDraft } from './use-publish-draft.ts';

const reload = vi.fn<() => void>();
const revokes: (() => void)[] = [];
let listen: MockInstance<typeof addEventListener>;

// The function that it returns runs after all tests.
beforeAll(() => confineStorage(null));
beforeEach(() => {
  sessionStorage.clear();
  // A frame takes over its window, which other test files share.
  listen = vi.spyOn(globalThis, 'addEventListener').mockReturnValue();
  vi.spyOn(history, 'pushState').mockReturnValue();
  vi.spyOn(history, 'replaceState').mockReturnValue();
  vi.spyOn(FrameRoutes.prototype, 'leave').mockReturnValue();
  vi.useFakeTimers();
  vi.stubGlobal('location', { hash: '', search: '', pathname: '/embed.html', reload });
  vi.stubGlobal('scrollTo', () => undefined);
  vi.stubGlobal('fetch', () => Promise.reject(new Error('no server')));
  vi.stubGlobal('PerformanceNavigationTiming', Object);
  vi.spyOn(FrameRoutes.prototype, 'enter').mockReturnValue(new Promise(() => undefined));
});
afterEach(() => {
  cleanup();
  for (const revoke of revokes.splice(0)) revoke();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  reload.mockClear();
  frameSettings.setState(null, true);
  sessionStorage.clear();
});

/** A frame without the service, whose engine names no person. The pages are not rendered. */
async function openFrame(firstHolder: string) {
  const client = new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'build');
  let lose: (why: TokenRefusal) => void = () => undefined;
  const signIn = {
    ...{ client, holder: '', publicKey: () => Promise.resolve(null), signOut: () => Promise.resolve() },
    take: () => Promise.resolve(ok(null)),
    onLost: (listener: typeof lose) => void (lose = listener),
  };
  const session = new FrameSession({
    ...{ config: { scopes: ['read'], chrome: 'none', servers: [] }, signIn, flows: {} },
    view: { setProblem: vi.fn(), setRetry: vi.fn(), removePages: vi.fn() } as unknown as FrameView,
    ...{ send: vi.fn(), reportStatus: vi.fn() },
  });
  const cluster = { key: 'C1', name: 'C1', tenant: 'ORDERS' } as unknown as ClusterRow;
  client.state.setState({ health: 'stopped', status: { link: 'closed' } as EngineStatus });
  client.rows('cluster').listing.setState({ rows: [cluster], loaded: true });
  const giveTokenOf = async (holder: string) => {
    signIn.holder = holder;
    session.receive({
      conclave: 1,
      type: 'token',
      id: '1',
      p: { kind: 'nats-jwt', value: 'x', expiresAt: Date.now() + 600_000 },
    });
    await vi.advanceTimersByTimeAsync(0);
  };
  const revoke = () => session.receive({ conclave: 1, type: 'revoke', id: '2', p: {} });
  revokes.push(revoke);
  await giveTokenOf(firstHolder);
  return { client, giveTokenOf, revoke, expire: () => lose('expired') };
}

const openDraft = () => renderHook(() => usePublishDraft('C1\nNEW', () => emptyDraft)).result;
const typeDraft = () => {
  const draft = openDraft();
  act(() => draft.current[1]({ body: 'half' }));
};

it.each([
  ['keeps its document', 'ada', 0],
  ['starts a new document', 'bob', 1],
])("after ada's JWT has expired, a frame %s for one of %s", async (_what, next, reloads) => {
  const frame = await openFrame('ada');
  frame.expire();
  await frame.giveTokenOf(next);
  expect(reload).toHaveBeenCalledTimes(reloads);
});

it.each([
  ['an upgrade', 'ada', 'half'],
  ['an upgrade', 'bob', ''],
  ['a click on Reload', 'ada', 'half'],
])("after the reload for %s, ada's draft of a message is for %s %j", async (cause, next, body) => {
  const frame = await openFrame('ada');
  typeDraft();
  if (cause === 'an upgrade') frame.client.state.setState({ wrongBuild: true });
  else reloadWithInput();
  await vi.advanceTimersByTimeAsync(1000);
  expect(reload).toHaveBeenCalledOnce();
  for (const [type, listener] of listen.mock.calls)
    if (type === 'pagehide' && typeof listener === 'function') listener(new Event(type));
  // Stands in for the end of the document.
  frame.revoke();
  await openFrame(next);
  expect(openDraft().current[0].body).toBe(body);
  expect(sessionStorage).toHaveLength(next === 'ada' ? 0 : 1);
});

it('keeps no draft, outcome of a job or choice of columns after a revoke', async () => {
  const { client, revoke } = await openFrame('ada');
  const stream = streamKey(domainName(''), accountId('ORDERS'), streamName('NEW'));
  const openJob = async () => {
    const seen = vi.fn<(job: JobControl<'backup'>) => null>(() => null);
    const Probe = () => seen(useJob('backup', stream));
    const router = createRouter({ routeTree: createRootRoute({ component: Probe }), history: createMemoryHistory() });
    await router.load();
    render(
      <EngineProvider client={client}>
        <RouterProvider router={router} />
      </EngineProvider>,
    );
    return seen.mock.lastCall![0];
  };
  const job = await openJob();
  act(() => job.start({ kind: 'backup', args: { stream, consumers: true, check: false } }));
  typeDraft();
  saveChoice('streams', new Map([['subjects', true]]));
  const remembered = async () => {
    cleanup();
    return {
      ...{ draft: openDraft().current[0].body, input: keptInput('publish\nC1\nNEW', v.unknown()) !== undefined },
      ...{
        job: (await openJob()).view.state,
        columns: renderHook(() => useColumnChoice('streams')).result.current.size,
      },
    };
  };
  expect(await remembered()).toEqual({ draft: 'half', input: true, job: 'starting', columns: 1 });
  revoke();
  expect(await remembered()).toEqual({ draft: '', input: false, job: 'idle', columns: 0 });
});
