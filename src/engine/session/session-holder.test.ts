import '#testing/engine/websocket.ts';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { TopicName } from '#contract/contract.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { connectTransport } from '#transport/connect.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { sessionDispatch } from '#engine/dispatch.ts';
import type { FromEngine, TopicFilter } from '#engine/protocol.ts';
import { notAvailable } from '#engine/serving/op-server.ts';
import { servePage } from '#engine/serving/serve-page.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { systemClock } from '#engine/system-clock.ts';
import { SessionHolder, type SessionOwner } from './session-holder.ts';

const patient = { timeout: 30_000 };
const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

async function signedIn(owner: SessionOwner | null = null) {
  const server = await startScriptedServer({ cluster: generateCluster({ servers: 3, streams: 3, accounts: ['APP'] }) });
  const engine: EngineDeps = {
    ...{ entry: 'full', build: 'test', clock: systemClock(), connectTransport },
    ...{ clusters: memoryKnownClusterStore(), inventory: memoryInventoryStore(), audit: memoryAuditStore() },
    documents: memoryDocumentStore(),
    ...{ history: null, keys: null, locks: null, commands: null },
  };
  const holder = new SessionHolder(engine, owner);
  onTestFinished(() => {
    holder.stop();
    return server.close();
  });
  const request = { urls: server.urls, inboxPrefix: null, accountPrefix: '{account}.$JS.API' };
  const result = await holder.connect({ ...request, credentials: { kind: 'anonymous' } }, new AbortController().signal);
  if (!result.ok || holder.session === null) throw new Error('not signed in');
  return { server, holder, session: holder.session };
}

/** A page that acknowledges patches unless it is frozen. */
function openPage(holder: SessionHolder, { isFrozen = false } = {}) {
  const messages: FromEngine[] = [];
  const page = servePage(
    holder,
    () => Promise.resolve(notAvailable),
    (message) => {
      messages.push(message);
      if (message.type === 'patch' && !isFrozen) queueMicrotask(() => page.receive({ type: 'credit', n: 1 }));
    },
  );
  let id = 0;
  const watch = (topic: TopicName, filter: TopicFilter = {}) =>
    page.receive({ type: 'watch', id: ++id, topic, filter });
  const patches = () => messages.filter((message) => message.type === 'patch');
  return { ...page, messages, watch, patches };
}

describe('a session with several pages', () => {
  it('polls what any page watches, and no longer what only a closed page watched', async () => {
    const { holder, session } = await signedIn();
    const setWatched = vi.spyOn(session, 'setWatched');
    const watched = () => setWatched.mock.lastCall?.[0].map(({ topic }) => topic);
    const [first, second] = [openPage(holder), openPage(holder)];
    const [a, b] = [keyOf('A'), keyOf('B')];
    first.watch('raftLog', { stream: a });
    first.watch('topology');
    second.watch('consumers', { stream: a });
    second.watch('consumers', { stream: b });
    second.watch('consumers');
    expect(watched()).toEqual(expect.arrayContaining(['raftLog', 'topology', 'consumers']));
    first.close();
    expect(watched()).toContain('consumers');
    expect(watched()).not.toContain('raftLog');
    expect(watched()).not.toContain('topology');
    second.close();
    expect(watched()).toEqual([]);
    expect(holder.session).toBe(session);
  });

  it.each([
    ['only while a page is visible', null, false],
    ['at all times if it has an owner', { onSignIn: vi.fn(), onFault: vi.fn(), onClockSetBack: vi.fn() }, true],
  ])('polls at full rate %s', async (_what, owner, whenAllHidden) => {
    const { holder, session } = await signedIn(owner);
    const setWatched = vi.spyOn(session, 'setWatched');
    const [first, second] = [openPage(holder), openPage(holder)];
    first.receive({ type: 'visible', on: false });
    expect(setWatched).toHaveBeenLastCalledWith([], true);
    second.receive({ type: 'visible', on: false });
    expect(setWatched).toHaveBeenLastCalledWith([], whenAllHidden);
  });

  it('gives a new page the status and the newest rows without waiting for a poll', async () => {
    const { holder } = await signedIn();
    const first = openPage(holder);
    first.watch('streams');
    await expect.poll(() => first.patches().at(-1)?.count, patient).toBe(3);
    const late = openPage(holder);
    late.watch('streams');
    expect(late.messages).toMatchObject([
      { type: 'status', status: { connectedTo: 'n1' } },
      { type: 'patch', count: 3, last: true },
    ]);
  });

  it('sends the first rows of a screen together, but not without limit', async () => {
    const { holder } = await signedIn();
    const page = openPage(holder, { isFrozen: true });
    const topics = ['cluster', 'servers', 'activity', 'streams'] as const;
    for (const topic of topics) page.watch(topic);
    expect(page.patches().map(({ topic }) => topic)).toEqual(topics);
    for (let n = 0; n < 20; n += 1) page.watch('servers');
    expect(page.patches()).toHaveLength(8);
  });

  it('keeps serving the other pages while one is frozen and another has closed', async () => {
    const { holder } = await signedIn();
    const [frozen, closed, live] = [openPage(holder, { isFrozen: true }), openPage(holder), openPage(holder)];
    for (const page of [frozen, closed, live]) page.watch('cluster');
    closed.close();
    const atClose = closed.messages.length;
    const { signal } = new AbortController();
    const refresh = () =>
      sessionDispatch(holder, { closed: signal, service: null })('refresh', null, { signal, sent: vi.fn() });
    await expect.poll(() => refresh().then(() => live.patches().length), patient).toBeGreaterThan(4);
    expect(frozen.patches()).toHaveLength(2);
    expect(closed.messages).toHaveLength(atClose);

    // It wakes up to the newest row, not to those that it missed.
    frozen.receive({ type: 'credit', n: 2 });
    expect(frozen.patches()).toHaveLength(3);
    expect(frozen.patches().at(-1)?.rows).toEqual(live.patches().at(-1)?.rows);
  });
});

it('a session starts anew after the clock was set back, so that a server that then fails is noticed', async () => {
  const owner = { onSignIn: vi.fn(), onFault: vi.fn(), onClockSetBack: vi.fn() };
  const { server, holder, session } = await signedIn(owner);
  const realNow = Date.now.bind(Date);
  const now = vi.spyOn(Date, 'now').mockImplementation(() => realNow() - 3_600_000);
  onTestFinished(() => now.mockRestore());
  await vi.waitUntil(() => holder.session !== session && holder.view !== null, patient);
  expect(owner.onClockSetBack).toHaveBeenCalledOnce();
  nodeOf(server.cluster, 'n2').up = false;
  await vi.waitFor(() => expect(holder.view?.model.summary.unresponsive).toMatchObject([{ server: 'n2' }]), patient);
}, 90_000);
