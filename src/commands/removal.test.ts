import { expect, it } from 'vitest';
import type { Command } from '../domain/actions/commands/command';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '../domain/base/ids';
import { ok } from '../lib/result';
import { commandSession } from '../testing/command-session';
import { addStream } from '../testing/scripted-server/cluster';
import { createCommands } from './create-commands';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const limitTo = (messages: number): Command => ({
  kind: 'streamUpdate',
  stream,
  config: JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, max_msgs: messages }),
});
const notSent = ok({ kind: 'aborted', reason: 'removesMessages' });

it('a change is not sent if it has come to remove messages since it was confirmed', async () => {
  const session = await commandSession(createCommands);
  session.stream.firstSeq = 61;
  const plan = await session.plan(limitTo(50));
  expect([plan.permit, plan.removes]).toEqual([{ kind: 'allowed' }, undefined]);
  session.stream.firstSeq = 1;
  expect([await session.run(plan), session.changes]).toEqual([notSent, []]);
});

it('a change that removes messages is sent only if its confirmed plan says so', async () => {
  const session = await commandSession(createCommands);
  const { removes, ...silent } = await session.plan(limitTo(30));
  expect(removes).toEqual({ atLeast: 70, atMost: 70 });
  expect([await session.run(silent), session.changes]).toEqual([notSent, []]);
  await session.run(await session.plan(limitTo(30)));
  expect(session.changes).toEqual(['APP.$JS.API.STREAM.UPDATE.S']);
});

it.each([
  ['workqueue', { atLeast: 0, atMost: 100, upstreams: ['Q'] }],
  ['limits', undefined],
])('a new mirror of a stream with %s retention removes %o', async (retention, removes) => {
  const session = await commandSession(createCommands);
  addStream(session.cluster, 'APP', 'Q', ['n1'], { config: { retention } });
  await session.clock.advance(20_000);
  const config = JSON.stringify({ name: 'M', mirror: { name: 'Q' } });
  const plan = await session.plan({ kind: 'streamCreate', account: accountId('APP'), domain: domainName(''), config });
  expect([plan.permit, plan.removes]).toEqual([{ kind: 'allowed' }, removes]);
});

it.each([
  ['2.14.10', 1, { kind: 'refused', reason: 'consumerReplicasDiffer' }],
  ['2.14.10', 3, { kind: 'allowed' }],
  ['2.15.3', 1, { kind: 'allowed' }],
])('on %s, a switch to Interest retention with an R%i consumer is %o', async (version, replicas, permit) => {
  const session = await commandSession(createCommands);
  session.cluster.version = version;
  session.stream.consumers = ['C'];
  session.stream.consumerStates?.set('C', { config: { num_replicas: replicas } });
  await session.clock.advance(60_000);
  const config = JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, retention: 'interest' });
  expect((await session.plan({ kind: 'streamUpdate', stream, config })).permit).toEqual(permit);
});

const deletion: Command = { kind: 'messageDelete', stream, sequence: 5, erase: false };
const purge: Command = { kind: 'streamPurge', stream, filter: null, upToSequence: 4, keep: null };
const perSubject = (retention: string): Command => ({
  kind: 'streamUpdate',
  stream,
  config: JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, retention, max_msgs_per_subject: 98 }),
});

it.each<[string, Command, string, string, boolean, number]>([
  ['deleting a message', deletion, '2.15.3', 'limits', true, 1],
  ['deleting a message', deletion, '2.15.3', 'interest', true, 8],
  ['deleting a message', deletion, '2.15.4', 'interest', false, 1],
  ['purging a subject', { ...purge, filter: 'S.x' }, '2.14.10', 'interest', true, 10],
  ['purging all of a subject', { ...purge, filter: 'S.x', upToSequence: null }, '2.14.10', 'interest', true, 100],
  ['purging the oldest', purge, '2.14.10', 'interest', false, 3],
  ['a limit for each subject', perSubject('limits'), '2.15.3', 'limits', true, 2],
  ['a limit for the stream', limitTo(98), '2.15.3', 'limits', false, 2],
])(
  '%s (%#) names a consumer with the ack policy “all” if a fault can acknowledge its outstanding messages',
  async (_, command, version, retention, isNamed, atMost) => {
    const session = await commandSession(createCommands);
    session.cluster.version = version;
    session.stream.config = { retention };
    await session.clock.advance(60_000);
    session.stream.consumers = ['ALL', 'EXPLICIT', 'DONE'];
    session.stream.consumerStates?.set('ALL', { config: { ack_policy: 'all' }, delivered: 7 });
    session.stream.consumerStates?.set('EXPLICIT', { delivered: 7 });
    session.stream.consumerStates?.set('DONE', { config: { ack_policy: 'all' }, delivered: 7, floor: 7 });
    const { losesAcks, removes } = await session.plan(command);
    expect(losesAcks).toEqual(isNamed ? [consumerKey(stream, consumerName('ALL'))] : undefined);
    expect(removes?.atMost).toBe(atMost);
  },
);

it.each([
  [{ discard: 'new', max_msgs: 99 }, true],
  [{ discard: 'new', max_bytes: 1 }, true],
  [{ discard: 'new', max_msgs: 100 }, undefined],
  [{ discard: 'old', max_msgs: 99 }, undefined],
])('with %j, a stream of 100 messages can stay over its limit: %s', async (settings, isNamed) => {
  const session = await commandSession(createCommands);
  const config = JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, ...settings });
  expect((await session.plan({ kind: 'streamUpdate', stream, config })).mayThinReplica).toEqual(
    isNamed && ['overLimit'],
  );
});
