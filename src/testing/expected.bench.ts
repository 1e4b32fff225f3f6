import './engine/websocket.ts';
import { expect, onTestFinished, test } from 'vitest';
import { report } from '#scripts/test/bench-results.ts';
import { checkList } from '#domain/actions/expected/check.ts';
import { listDocument, readList, tracesDocument } from '#domain/actions/expected/documents.ts';
import { editList } from '#domain/actions/expected/edit.ts';
import { expectedAssets } from '#domain/actions/expected/rows.ts';
import { SessionHolder } from '#engine/session/session-holder.ts';
import { memoryAuditStore } from '#engine/storage/audit-store.ts';
import { memoryDocumentStore } from '#engine/storage/document-store.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { systemClock } from '#engine/system-clock.ts';
import { connectTransport } from '#transport/connect.ts';
import { held } from './held-memory.ts';
import { generateCluster } from './scripted-server/cluster.ts';
import { startScriptedServer } from './scripted-server/scripted-server.ts';

const streams = 10_000;

function timed<Value>(what: string, work: () => Value): Value {
  const start = performance.now();
  const value = work();
  report(`expected assets: ${what}`, 'ms', [performance.now() - start]);
  return value;
}

async function largeModel() {
  const cluster = generateCluster({ servers: 5, streams, accounts: 20, r3Share: 0.3, consumersPerStream: 2 });
  const server = await startScriptedServer({ cluster });
  onTestFinished(() => server.close());
  const holder = new SessionHolder(
    {
      ...{ entry: 'read', build: 'test', clock: systemClock(), connectTransport, commands: null },
      ...{ clusters: memoryKnownClusterStore(), inventory: memoryInventoryStore(), audit: memoryAuditStore() },
      ...{ documents: memoryDocumentStore(), history: null, keys: null, locks: null },
    },
    { onSignIn: () => undefined, onFault: () => undefined, onClockSetBack: () => undefined },
  );
  holder.signIn({ urls: server.urls, credentials: { kind: 'anonymous' }, inboxPrefix: null, accountPrefix: '' });
  await expect.poll(() => holder.view?.model.consumers.size, { timeout: 100_000 }).toBe(2 * streams);
  const { model } = holder.view!;
  holder.stop();
  return model;
}

test('the list of 10,000 streams and 20,000 consumers', async () => {
  const model = await largeModel();
  const stored = timed('save', () => {
    const saved = editList(null, { kind: 'save' }, model, { at: model.now, by: null });
    if (!saved.ok) throw new Error(saved.error.reason);
    return Buffer.from(JSON.stringify(listDocument(saved.value)));
  });
  report('expected assets: the stored list', 'KiB', [stored.length / 1024]);
  const before = held();
  const list = timed('load', () => readList(JSON.parse(stored.toString())));
  const check = () => checkList(list, model, new Map());
  timed('a check of new configurations', check);
  timed('a check of known ones', check);
  report('expected assets: memory', 'KiB', [(held() - before) / 1024]);
  report('expected assets: the stored positions', 'KiB', [JSON.stringify(tracesDocument(list)).length / 1024]);
  const rows = timed('the page’s rows', () => [...expectedAssets(list, model)]);
  expect(rows.filter(({ state }) => state === 'matching')).toHaveLength(3 * streams);
});
