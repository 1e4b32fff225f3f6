import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { auditedAccounts } from '#testing/account-worlds.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { createCommands } from './create-commands.ts';

interface Created {
  readonly cluster?: { readonly leader: string; readonly replicas: readonly { readonly name: string }[] };
}

describeLines()('a required R2 audit stream with a dead server on %s', (line) => {
  it('lets an administrator reload one server and remove the other, and then records both', async () => {
    const { accounts, system, audit } = auditedAccounts();
    if (audit.kind !== 'password') throw new Error('this world has passwords');
    const { path: binary } = await ensureNatsServer({ line });
    const cluster = await startCluster({ binary, accounts, names: ['n1', 'n2', 'n3'] });
    onTestFinished(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const config = { name: 'AUDIT', subjects: ['audit.>'], num_replicas: 2 };
    const create = () => request(cluster.server('n1').clientPort, audit, '$JS.API.STREAM.CREATE.AUDIT', config);
    const { leader, replicas } = await waitFor(async () => ((await create()) as Created).cluster, { what: 'AUDIT' });
    const dead = serverName(replicas[0]!.name);

    const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
    onTestFinished(() => page.close());
    await page.call('connect', {
      urls: [cluster.server(leader).wsUrl],
      credentials: system,
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
      audit: { subject: 'audit.console.{user}', policy: 'required' },
    });
    await page.watch('streams').until((rows) => rows[0]?.health === 'healthy', 'the stream');
    await cluster.kill(dead);
    const planned = (command: Command, isReady = ({ permit }: Plan) => permit.kind === 'allowed') =>
      waitFor(
        async () => {
          const plan = await page.call('planCommand', command);
          return plan.ok && plan.value.auditOutage === 'down' && isReady(plan.value) ? plan.value : null;
        },
        { what: command.kind, timeoutMs: 90_000 },
      );
    const verified = { value: { kind: 'verified' } };

    const reload = await planned({ kind: 'serverReload', server: serverName(leader) });
    expect(await page.call('runCommand', reload)).toMatchObject({ value: { reason: 'auditNotTaken' } });
    expect(await page.call('runCommand', { ...reload, emergency: true })).toMatchObject(verified);

    const removal = (unknown: readonly string[]): Command => ({
      kind: 'serverRemove',
      domain: domainName(''),
      target: { kind: 'server', name: dead },
      givenUp: { streams: 0, accounts: unknown },
    });
    const { effect } = await planned(removal([]), ({ basis }) => basis.leader !== null);
    const remove = await planned(removal(effect.kind === 'serverGoes' ? effect.unknownAccounts : []));
    expect(await page.call('runCommand', { ...remove, emergency: true })).toMatchObject(verified);
    await page
      .watch('audit')
      .until((rows) => rows.filter(({ published }) => published === 'whole').length === 3, 'all records', 90_000);
  }, 300_000);
});
