import { expect, it } from 'vitest';
import { waitFor } from '../../../scripts/cluster/wait.mjs';
import { describeLines } from '../../../scripts/nats-server/describe-lines.mjs';
import type { JobRequest } from '../../domain/account/queries/client-queries';
import { entryOf } from '../../domain/account/queries/object-entry';
import { auditLines } from '../../domain/actions/audit/entry';
import { consumerKey, consumerName, serverName } from '../../domain/base/ids';
import { localMs } from '../../domain/base/time';
import { ended, follow, type ClientPage } from '../../testing/engine/client-page';
import { appStream, publicationTo, writingWorld } from '../../testing/engine/writing-world';
import { createCommands } from '../create-commands';

const series = { body: 'secret {{n}}', headers: [], id: null, from: 1, count: 20, every: 0 };
const finish = async ({ value }: ClientPage, job: JobRequest) => follow(value, await value('startJob', job), ended);

describeLines('2.10')('writes on nats-server %s', (line) => {
  const world = writingWorld(line, createCommands);

  async function addConsumer(stream: string, name: string, policy: string) {
    const config = { durable_name: name, ack_policy: policy };
    await world.api(`CONSUMER.DURABLE.CREATE.${stream}.${name}`, { stream_name: stream, config });
    await waitFor(() => world.manager().consumers.info(stream, name), { what: name });
    return consumerKey(appStream(stream), consumerName(name));
  }

  it('each write, copy and mute has one entry, without contents', async () => {
    await world.create('KV_b', { subjects: ['$KV.b.>'] });
    await world.create('OBJ_s', { subjects: ['$O.s.>'] });
    await world.create('LOG');
    const consumer = await addConsumer('LOG', 'C', 'explicit');
    await world.publish('LOG', 1);
    const client = await world.open('LOG');
    const { page, value } = client;
    const [stream, bucket, store] = [appStream('LOG'), appStream('KV_b'), appStream('OBJ_s')];
    const publication = publicationTo('LOG.a', [['X-Token', 'secret']]);

    await value('publish', { stream, publication });
    await finish(client, { kind: 'publishMany', args: { ...series, stream, subject: 'LOG.{{n}}' } });
    const { deliveries } = await value('fetchNext', { consumer, batch: 3, wait: 20_000, group: null });
    for (const { reply } of deliveries)
      await value('settle', { consumer, reply: reply!, verdict: { kind: 'terminate', reason: 'secret' } });
    for (const kind of ['put', 'delete', 'purge'] as const)
      await value('keyWrite', { stream: bucket, key: 'k', write: { kind, value: publication.body, revision: null } });
    const object = { stream: store, name: 'ü.txt', entry: entryOf('ü.txt') };
    await finish(client, { kind: 'upload', args: { ...object, description: 'secret', content: new Blob(['secret']) } });
    await finish(client, { kind: 'download', args: object });
    await value('objectDelete', object);
    await finish(client, { kind: 'backup', args: { stream, consumers: false, check: false } });
    await value('messageLines', { stream, from: 2, to: 2, filter: '', only: null });
    await value('message', { stream, at: { kind: 'sequence', seq: 1 } });
    const cluster = page.watch('cluster');
    const [known] = await cluster.until(([row]) => row?.store != null && row.problems !== null, 'the cluster’s store');
    await cluster.until(([row]) => row!.now > known!.now, 'the model with which triage gets that store');
    const mute = { reason: 'upgrade', until: localMs(Date.now() + 60_000), assets: [] };
    await page.call('triage', { server: serverName('n1'), mute });
    await page.call('triage', { server: serverName('n1'), mute: null });

    const entries = await page.watch('audit').until((rows) => rows.every(({ end }) => end !== null), 'the outcomes');
    expect(entries.map(({ command, end }) => ({ ...command, ...end?.tally }))).toMatchObject([
      { kind: 'publish', stream, item: 'LOG.a', sequences: [2, 2] },
      { kind: 'publishMany', messages: 20 },
      { kind: 'fetch', consumer, messages: 3 },
      { kind: 'term', messages: 3, sequences: [1, 3] },
      { kind: 'keyPut', item: 'k' },
      { kind: 'keyDelete', item: 'k' },
      { kind: 'keyPurge', item: 'k' },
      { kind: 'objectUpload', item: 'ü.txt', bytes: 6 },
      { kind: 'objectRead', item: 'ü.txt', bytes: 6 },
      { kind: 'objectDelete', item: 'ü.txt' },
      { kind: 'backup', stream },
      { kind: 'messagesSave', sequences: [2, 2] },
      { kind: 'serverMute', name: 'n1', until: mute.until },
      { kind: 'serverUnmute', name: 'n1' },
    ]);
    for (const entry of entries)
      expect(entry, JSON.stringify(entry)).toMatchObject({
        actor: { user: 'admin' },
        end: { outcome: { kind: 'verified' } },
      });
    expect(auditLines(entries, '')).not.toContain('secret');
  });
});
