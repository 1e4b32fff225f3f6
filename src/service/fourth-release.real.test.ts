import '#testing/engine/websocket.ts';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Handover } from '#domain/handovers/handover.ts';
import { askApp, publishAsApp } from '#testing/account-api.ts';
import { failureQuery } from '#testing/engine/failing.ts';
import {
  auditEntries,
  documentOf,
  historyItems,
  releasedJson,
  releasedPath,
  soonAfter,
  streamsIn,
} from '#testing/fourth-release.ts';
import { valueOf } from '#testing/nats-home.ts';
import { clusterWith } from '#testing/released.ts';
import { contexts, copyOfRelease, expectRows, proxied, serve } from '#testing/released-service.ts';
import { startSharedService } from '#testing/shared-service.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

describe('the state folder of the fourth release', { timeout: 180_000 }, () => {
  it('gives back its failed messages, replay, schemas, loss and history', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: soonAfter, shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    const folder = copyOfRelease(releasedPath(''), soonAfter);
    for (const [name, text] of Object.entries({ passwords: '', tokens: '', roles: 'ann:administrator\n' }))
      writeFileSync(join(folder, name), text, { mode: 0o600 });
    const streams = streamsIn('state').map((stream) => ({ ...stream, holders: ['n1'] }));
    const prod = clusterWith(1, streams);
    for (const stream of prod.streams.values()) if (stream.name === 'JOBS') stream.consumers = ['worker'];
    const args = [...(await contexts(folder, { prod })), `--state=${join(folder, 'state')}`];
    const { open, warnings } = await serve(folder, args, {});
    const page = await open('prod', proxied('ann', ''));

    const runs = historyItems('runs') as readonly { id: string; steps: unknown }[];
    await expectRows(page.watch('runs'), ...runs.map(({ steps: _steps, ...run }) => run));
    const listed = releasedJson('failed-messages.json') as readonly { consumer: string | null }[];
    await expect
      .poll(() => page.request('listFailures', failureQuery({ stream: keyOf('JOBS') })))
      .toMatchObject({
        value: {
          rows: listed.filter(({ consumer }) => consumer !== null),
          kept: [{ stream: keyOf('JOBS') }],
          firstListened: 1_799_502_386_517,
        },
      });
    expect(await page.request('listFailures', failureQuery({ run: runs[0]!.id }))).toMatchObject({
      value: { rows: listed.filter(({ consumer }) => consumer === null) },
    });
    expect(await page.request('readSchemas', 'APP')).toMatchObject({
      value: documentOf('protobuf-b7179fe74411d2b7d53889fa3937b701'),
    });
    await expectRows(page.watch('losses'), ...(documentOf('losses') as { open: object[] }).open);
    await expectRows(page.watch('audit'), ...auditEntries());
    await expectRows(page.watch('activity'), ...historyItems('activity'));
    expect(warnings).toEqual([]);
  });

  it('finishes its handovers on the streams that they left, with every message and position', async () => {
    const { path: binary } = await ensureNatsServer({ line: newestLine });
    const cluster = await startCluster({ binary, topology: 'single', names: ['hub'] });
    onTestFinished(() => cluster.dispose());
    await cluster.stop('hub');
    execFileSync('tar', ['-xzf', releasedPath('jetstream.tar.gz'), '-C', join(cluster.dir, 'hub')]);
    await cluster.start('hub');
    await cluster.waitUntilHealthy();
    const { ann } = await startSharedService(cluster, copyOfRelease(releasedPath(''), soonAfter));

    const handovers = ann.watch('handovers');
    const saved = documentOf('handovers') as readonly Handover[];
    await expectRows(handovers, ...saved.map(({ id }) => ({ id })));
    // The others keep applications waiting, and so go on by themselves.
    for (const { id, stream } of saved.filter(({ step }) => step === 0))
      expect(await ann.value('controlHandover', { id, stream, control: 'resume' })).toBe(true);
    await expectRows(handovers, ...saved.map(({ id }) => ({ id, state: 'done' })));

    const app = await connectAs(cluster, 'app');
    onTestFinished(() => app.close());
    for (const [name, subject, storage] of [
      ['FINISHED', 'done.a', 'file'],
      ['FIRST', 'first.a', 'memory'],
      ['SECOND', 'second.a', 'file'],
      ['RENAMED', 'closed.a', 'file'],
      ['WEST', 'east.a', 'file'],
      ['SOUTH', 'north.a', 'file'],
    ] as const) {
      await publishAsApp(cluster, subject, 'message 6');
      const info = await askApp(cluster, `STREAM.INFO.${name}`);
      expect(info, name).toMatchObject({ config: { storage }, state: { messages: 6 } });
      const worker = await app.jetstream().consumers.get(name, 'worker');
      const bodies = [];
      for await (const message of await worker.fetch({ max_messages: 4 })) bodies.push(message.string());
      expect(bodies, name).toEqual(['message 3', 'message 4', 'message 5', 'message 6']);
    }

    const comeBack = { kind: 'comeBack', stream: keyOf('WEST'), until: 'close' } as const;
    await expect
      .poll(async () => valueOf(await ann.value('planHandover', comeBack)).legs)
      .toMatchObject([{ from: { stream: keyOf('EAST') }, to: { stream: keyOf('WEST') } }]);
  });
});
