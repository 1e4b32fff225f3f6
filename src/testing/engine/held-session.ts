import { vi } from 'vitest';
import type { TopicName, Topics } from '../../contract/contract';
import type { AuditEntry } from '../../domain/actions/audit/entry';
import { Codec } from '../../engine/codec';
import type { EngineDeps } from '../../engine/deps';
import type { FromEngine, TopicFilter } from '../../engine/protocol';
import { notAvailable } from '../../engine/serving/op-server';
import { servePage, type PageSource } from '../../engine/serving/serve-page';
import { SessionHolder } from '../../engine/session/session-holder';
import { memoryDocumentStore } from '../../engine/storage/document-store';
import { memoryInventoryStore } from '../../engine/storage/inventory-store';
import { memoryKnownClusterStore } from '../../engine/storage/known-cluster-store';
import { ok } from '../../lib/result';
import type { FakeClock } from '../fakes/fake-clock';
import { fakeTransport } from '../fakes/fake-transport';
import type { ScriptedCluster } from '../scripted-server/cluster';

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
