import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Msg } from 'nats.ws';
import { expect } from 'vitest';
import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { streamKey, streamName, streamPlace } from '#domain/base/ids.ts';
import { second } from '#testing/findings/work-client.ts';
import { bothLines, fill, messages, type Rehearsal } from './rehearsal.ts';
import type { Stage } from './stage.ts';

const passwords = { admin: 'admin', app: 'app', orders: 'orders', observer: 'observer' };

/** `APP` may mirror the streams of `ORDERS`, but receives their messages only if it imports the delivery subject. */
function sharingAccounts(line: string, importsDeliveries: boolean) {
  const accounts = demoAccounts(`${line}.0`, passwords);
  const imports = [
    '{ service: { account: ORDERS, subject: "$JS.API.>" }, to: "upstream.API.>" }',
    '{ service: { account: ORDERS, subject: "$JS.FC.>" } }',
    ...(importsDeliveries ? ['{ stream: { account: ORDERS, subject: "deliver.>" } }'] : []),
  ];
  const text = accounts.text
    .replace(/^ {2}APP \{/m, (start) => `${start}\n    imports: [ ${imports.join(', ')} ]`)
    .replace(
      /^( {2}ORDERS \{[^]*?exports: \[)([^]*?accounts: \["\$SYS")/m,
      (_, start: string, api: string) => `${start} { service: "$JS.FC.>" }, { stream: "deliver.>" }${api}, APP`,
    );
  return { ...accounts, text };
}

function reloadAccounts({ cluster, line }: Stage, importsDeliveries: boolean): void {
  writeFileSync(join(cluster.dir, 'accounts.conf'), sharingAccounts(line, importsDeliveries).text);
  for (const { pid } of cluster.servers) process.kill(pid!, 'SIGHUP');
}

async function publishUpstream(stage: Stage, count: number): Promise<void> {
  const client = await connectAs(stage.cluster, 'orders');
  await stage.publish(count, { client }).finally(() => client.close());
}

const limit = (bytes: number) => `max_file_store: ${bytes}`;
const small = () => ({ jetstream: limit(400_000) });

/** Fills the servers with the stream `SPARE` until they reject a message, and then another for `S`. */
async function fillUp(stage: Stage): Promise<void> {
  const rejected = { api_error: { description: 'insufficient resources' } };
  await stage.lab.create('SPARE', 3);
  await fill(stage);
  await expect(async () => {
    for (let sent = 0; sent < 4 * messages; sent += 1)
      await stage.client.jetstream().publish('SPARE.x', 'x'.repeat(1000));
  }).rejects.toMatchObject(rejected);
  // The servers do not become full at the same moment, so the first message can go unanswered.
  await waitFor(
    () =>
      expect(stage.publishOnce())
        .rejects.toMatchObject(rejected)
        .then(() => true),
    { what: 'a refusal of S' },
  );
}

/** A client that acknowledges the messages that it can process, one at a time. */
async function consume({ lab, client }: Stage, canProcess: (message: Msg) => boolean): Promise<void> {
  const config = { durable_name: 'C', ack_policy: 'explicit', max_ack_pending: 1, ack_wait: 2 * second };
  client.subscribe('deliver', {
    callback: (_, message) => {
      if (canProcess(message)) message.respond();
    },
  });
  await lab.api('CONSUMER.CREATE.S.C', { stream_name: 'S', config: { ...config, deliver_subject: 'deliver' } });
}

const poison = 100;
const isPoison = (message: Msg) => message.string().startsWith(`${poison}.`);

async function allProcessed({ client }: Stage): Promise<void> {
  const { consumers } = await client.jetstreamManager();
  const isDone = async () => (await consumers.info('S', 'C')).ack_floor.stream_seq === messages;
  await waitFor(isDone, { what: 'an ack for the last message', intervalMs: 500 });
}

export const workRehearsals: readonly Rehearsal[] = [
  {
    guide: 'Stalled mirror',
    path: 'restore the import, step down',
    lines: bothLines,
    cluster: (line) => ({ accounts: sharingAccounts(line, true) }),
    async prepare(stage) {
      const { cluster, lab } = stage;
      const upstream = { name: 'UP', subjects: ['S.>'] };
      await request(cluster.server('n1').clientPort, cluster.logins.orders, '$JS.API.STREAM.CREATE.UP', upstream);
      await publishUpstream(stage, messages);
      const mirror = { name: 'UP', external: { api: 'upstream.API', deliver: 'deliver' } };
      await lab.create('S', 3, null, { subjects: [], mirror });
      await waitFor(async () => (await stage.count(3)) === messages, { what: 'the mirror is in sync' });
    },
    async play(stage, operator) {
      reloadAccounts(stage, false);
      await operator.sees('streamStalled');
      await publishUpstream(stage, 50);
      reloadAccounts(stage, true);
      await operator.presses(await operator.sees('streamStalled'), 'streamStepDown');
    },
  },
  {
    guide: 'Storage full',
    path: 'raise the limit, restart',
    lines: ['2.15'],
    cluster: small,
    prepare: fillUp,
    async play(stage, operator) {
      const finding = await operator.sees('storageFull', ({ count }) => count === 3);
      stage.options.jetstream = limit(10_000_000);
      await operator.runs(finding, 'restart');
      await stage.publish(50);
    },
  },
  {
    guide: 'Storage full',
    path: 'last resort: delete a stream',
    lines: bothLines,
    cluster: small,
    prepare: fillUp,
    async play(stage, operator) {
      await operator.sees('storageFull');
      const { domain, account } = streamPlace(operator.stream);
      await operator.performs({ kind: 'streamDelete', stream: streamKey(domain, account, streamName('SPARE')) });
      await stage.publish(50);
    },
  },
  {
    guide: 'Storage full',
    path: 'last resort: purge at 96 %',
    lines: ['2.15'],
    cluster: () => ({ jetstream: limit(222_000) }),
    loses: 150,
    async play(stage, operator) {
      await operator.sees('storageFull');
      await operator.performs({
        kind: 'streamPurge',
        stream: operator.stream,
        filter: null,
        upToSequence: 151,
        keep: null,
      });
      await stage.publish(50);
    },
  },
  {
    guide: 'Stalled consumer',
    path: 'fix the client, step down',
    lines: ['2.15'],
    async play(stage, operator) {
      let isFixed = false;
      await consume(stage, (message) => isFixed || !isPoison(message));
      const finding = await operator.sees('consumerStalled');
      isFixed = true;
      await operator.presses(finding, 'consumerStepDown');
    },
    confirm: allProcessed,
  },
  {
    guide: 'Stalled consumer',
    path: 'last resort: delete the message',
    lines: ['2.15'],
    loses: 1,
    async play(stage, operator) {
      await consume(stage, (message) => !isPoison(message));
      await operator.sees('consumerStalled');
      await operator.performs({ kind: 'messageDelete', stream: operator.stream, sequence: poison, erase: false });
    },
    confirm: allProcessed,
  },
];
