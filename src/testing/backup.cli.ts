import './engine/websocket.ts';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import { unpackCommand } from '#domain/backups/commands.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { NatsCli } from './asset-config/nats-cli.ts';
import { clientPage, ended, follow, type ClientPage } from './engine/client-page.ts';
import { operate } from './engine/operate.ts';

const shelf = streamKey(domainName(''), accountId('APP'), streamName('SHELF'));

describeLines('2.10')('backups on %s', (line) => {
  const folder = mkdtempSync(join(tmpdir(), 'backups-'));
  let cluster: Cluster;
  let cli: NatsCli;
  let client: ClientPage;
  const { api, publish, connected, closePages } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    cli = new NatsCli(cluster);
    await api('STREAM.CREATE.SHELF', { name: 'SHELF', subjects: ['SHELF.>'], num_replicas: 3 });
    await publish('SHELF', 20);
    const { page } = await connected((rows) => rows.some(({ name }) => name === 'SHELF'));
    client = await clientPage(page, 'APP', cluster.logins.app);
  });
  afterAll(async () => {
    closePages();
    cli.dispose();
    rmSync(folder, { recursive: true });
    await cluster.dispose();
  });

  it('made by the console are restored by the nats CLI, and pass its validation on newer servers', async () => {
    const job = await client.value('startJob', {
      kind: 'backup',
      args: { stream: shelf, consumers: true, check: false },
    });
    const { report } = await follow(client.value, job, ended);
    if (report.kind !== 'backup' || !(report.content instanceof Blob)) throw new Error('no backup');
    writeFileSync(`${folder}/${report.name}`, new Uint8Array(await report.content.arrayBuffer()));
    await api('STREAM.DELETE.SHELF');
    await cli.run(`cd ${folder}\n${unpackCommand(report.name, domainName(''), String)}`);
    await cli.run(`nats stream info SHELF --json | grep '"messages": 20'`);
    const unpacked = `${folder}/${report.name.replace('.tar', '')}`;
    if (isAtLeast(line, 2, 15)) await cli.run(`nats backup validate ${unpacked}\nnats backup info ${unpacked}`);
  });

  it('made by the nats CLI are readable by the console', async () => {
    await cli.run(`nats backup stream SHELF ${folder}/tool`);
    const files = readdirSync(`${folder}/tool`).map((name) => ({
      name,
      content: new Blob([readFileSync(`${folder}/tool/${name}`)]),
    }));
    expect(await client.value('readBackup', { files })).toMatchObject({
      facts: { config: { name: 'SHELF' }, holding: { messages: 20 } },
    });
  });
});
