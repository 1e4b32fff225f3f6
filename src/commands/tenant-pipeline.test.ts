import { expect, it } from 'vitest';
import type { ActingTenant, Command } from '#domain/actions/commands/command.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { addStream } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const app = accountId('APP');
const scale = (name: string): Command => ({
  kind: 'streamScale',
  stream: streamKey(domainName(''), app, streamName(name)),
  replicas: 5,
});

it('a tenant’s plan is made from its own model, and reaches no other account', async () => {
  const { commands, model } = await commandSession(createCommands);
  const permit = async (tenant?: ActingTenant) => (await commands.plan(scale('S'), tenant && { tenant })).permit;
  expect(await permit({ account: app, model })).toEqual({ kind: 'allowed' });
  const empty = () => ({ ...model(), streams: new Map() });
  expect(await permit({ account: app, model: empty })).toEqual({ kind: 'refused', reason: 'notReported' });
  expect(await permit({ account: accountId('OTHER'), model })).toEqual({ kind: 'refused', reason: 'noAccess' });
});

it('a tenant’s change of peers holds up its own next one, but not that of the cluster’s operator', async () => {
  const session = await commandSession(createCommands);
  const { commands, cluster, clock, model } = session;
  for (const name of ['T', 'U']) addStream(cluster, 'APP', name, ['n1', 'n2', 'n3']);
  await clock.advance(12_000);
  session.answerWith(replyOf({}));
  const run = async (name: string, tenant?: ActingTenant) =>
    commands.run(
      await commands.plan(scale(name), tenant && { tenant }),
      new AbortController().signal,
      tenant && { tenant },
    );
  const outcomes = Promise.all([run('S', { account: app, model }), run('T', { account: app, model }), run('U')]);
  await clock.advance(40_000);
  expect((await outcomes)[1]).toEqual({ ok: true, value: { kind: 'aborted', reason: 'anotherRunning' } });
  expect(session.changes.toSorted()).toEqual(['APP.$JS.API.STREAM.UPDATE.S', 'APP.$JS.API.STREAM.UPDATE.U']);
});
