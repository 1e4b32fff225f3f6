import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId } from '#domain/base/ids.ts';
import { maxDescriptorsLength, noSchemas } from '#domain/messages/protobuf/schemas.ts';
import { startSharedService } from '#testing/shared-service.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const [own, foreign] = [accountId('APP'), accountId('ORDERS')];

it('shares the schemas of an account with those who may read its messages, and keeps them across a restart', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const folder = temporaryFolder();
  const { ann, open, stop } = await startSharedService(cluster, folder);
  const [tess, vera] = [await open('tess'), await open('vera')];
  const rules = [{ by: 'subject', match: 'orders.>', type: 'shop.Order' }] as const;
  const largest = { revision: 0, descriptors: 'A'.repeat(maxDescriptorsLength), rules };

  await expect.poll(() => tess.value('readSchemas', own)).toEqual(noSchemas);
  expect(await tess.value('saveSchemas', { account: own, ...largest })).toBe('saved');
  expect(await ann.value('saveSchemas', { account: own, ...noSchemas })).toBe('changed');
  expect(await ann.value('readSchemas', foreign)).toEqual(noSchemas);
  const refused = await Promise.all([
    tess.ask('readSchemas', foreign),
    tess.ask('saveSchemas', { account: foreign, ...noSchemas }),
    vera.ask('readSchemas', own),
    vera.ask('saveSchemas', { account: own, ...noSchemas, revision: 1 }),
  ]);
  expect(refused.map(({ ok }) => ok)).toEqual([false, false, false, false]);
  await stop();

  const again = await startSharedService(cluster, folder);
  await expect.poll(() => again.ann.value('readSchemas', own)).toEqual({ ...largest, revision: 1 });
});
