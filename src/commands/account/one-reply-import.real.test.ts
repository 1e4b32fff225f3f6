import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { MessagePage } from '#domain/messages/reading/messages.ts';
import { operate } from '#testing/engine/operate.ts';
import { keyOf } from '#testing/engine/reading.ts';
import { createCommands } from '#commands/create-commands.ts';

/** Common in existing configurations, which were written for single-reply requests. */
describe('reading a stream through an import that lets one reply pass', () => {
  let cluster: Cluster;
  const { api, publish, connected, closePages } = operate(
    newestLine,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    const { path } = await ensureNatsServer({ line: newestLine });
    const { text, logins } = demoAccounts(newestLine);
    const accounts = {
      text: text.replaceAll('{ service: "$JS.API.>", response_type: stream,', '{ service: "$JS.API.>",'),
      logins,
    };
    cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], accounts });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.ONE', { name: 'ONE', subjects: ['ONE.>'], num_replicas: 3, allow_direct: true });
    await publish('ONE', 30);
  });
  afterEach(closePages);
  afterAll(() => cluster.dispose());

  it('falls back to the leader and misses no messages', async () => {
    const { page } = await connected((rows) => rows.length === 1);
    const args = { stream: keyOf('ONE'), order: 'newest', from: null, filter: '', limit: 100 };
    const reported = await page.call('accountQuery', { name: 'messagePage', args });
    expect(reported).toMatchObject({ ok: true, value: { ok: true, value: { from: 'leader', ended: 'end' } } });
    const { messages } = (reported.ok && reported.value.ok ? reported.value.value : null) as MessagePage;
    expect(messages.map(({ seq }) => seq)).toEqual(Array.from({ length: 30 }, (_, index) => 30 - index));
  });
});
