import { vi } from 'vitest';
import type { TopicName, Topics } from '#contract/contract.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { Codec } from '#engine/codec.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { FromEngine, TopicFilter } from '#engine/protocol.ts';
import { notAvailable } from '#engine/serving/op-server.ts';
import { servePage, type PageSource } from '#engine/serving/serve-page.ts';
import { SessionHolder } from '#engine/session/session-holder.ts';
import { memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { ok } from '#lib/result.ts';
import type { FakeClock } from '#testing/fakes/fake-clock.ts';
import { fakeTransport } from '#testing/fakes/fake-transport.ts';
import type { ScriptedCluster } from '#testing/scripted-server/cluster.ts';

/** A session as the service holds it, without a network and on a test's clock. */
export function heldSession(
  cluster: ScriptedCluster,
  clock: FakeClock,
  audit: readonly AuditEntry[] = [],
  deps: Partial<EngineDeps> = {},
) {
  const transport = fakeTransport(cluster, clock);
  const faults: string[] = [];
  const holder = new SessionHolder(
    {
      entry: 'full',
      build: 'test',
      clock,
      connectTransport: () => Promise.resolve(ok(transport)),
      clusters: memoryKnownClusterStore(),
      inventory: memoryInventoryStore(),
      documents: memoryDocumentStore(),
      audit: { load: () => Promise.resolve(audit), put: () => Promise.resolve() },
      history: null,
      keys: null,
      locks: null,
      commands: null,
      ...deps,
    },
    { onSignIn: () => undefined, onClockSetBack: () => undefined, onFault: (what) => faults.push(what) },
  );
  /** Code that is loaded on demand arrives before the clock moves. */
  const advance = async (ms: number) => {
    await clock.advance(0);
    await vi.dynamicImportSettled();
    await clock.advance(ms);
  };
  const signIn = () =>
    holder.signIn({
      urls: [],
      credentials: { kind: 'anonymous' },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
  return { holder, transport, faults, advance, signIn };
}

/** A page that gets its messages as the service encodes them. */
export function recordingPage(source: PageSource) {
  const codec = new Codec();
  const messages: FromEngine[] = [];
  const page = servePage(
    source,
    () => Promise.resolve(notAvailable),
    (message) => {
      messages.push(codec.decode(codec.encode(message)) as FromEngine);
      if (message.type === 'patch') queueMicrotask(() => page.receive({ type: 'credit', n: 1 }));
    },
  );
  let lastId = 0;
  /** Returns a function that gives the current rows, or `null` before the first patch. */
  function watch<Topic extends TopicName>(topic: Topic, filter: TopicFilter = {}) {
    const id = (lastId += 1);
    page.receive({ type: 'watch', id, topic, filter });
    return (): readonly Topics[Topic][] | null => {
      const patches = messages.filter((one) => one.type === 'patch').filter((one) => one.watch === id);
      const rows = new Map<number, unknown>();
      for (const patch of patches.filter(({ epoch }) => epoch === patches.at(-1)?.epoch)) {
        for (const handle of patch.gone) rows.delete(handle);
        for (const { handle, row } of patch.rows) rows.set(handle, row);
      }
      return patches.length === 0 ? null : ([...rows.values()] as Topics[Topic][]);
    };
  }
  return { messages, watch, close: page.close };
}

/** The bytes that the service would send, as text to search in. */
export function encodedText(value: unknown): string {
  return new TextDecoder().decode(new Codec().encode(value));
}
