import { expect, it } from 'vitest';
import type { AccountQueryRequest } from '#contract/contract.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import { commandSession, failing } from '#testing/command-session.ts';
import { addStream, nodeOf } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const limitTo = (messages: number): Command => ({
  kind: 'streamUpdate',
  stream,
  config: JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, max_msgs: messages }),
});
const mirrorOf = (mirror: object): Command => ({
  kind: 'streamCreate',
  account: accountId('APP'),
  domain: domainName(''),
  config: JSON.stringify({ name: 'M', mirror }),
});
const allowed = { kind: 'allowed' };
const refused = (reason: string) => ({ kind: 'refused', reason });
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
  ['workqueue', null, { atLeast: 0, atMost: 100, upstreams: ['Q'] }],
  ['workqueue', 'elsewhere.API', { atLeast: 0, atMost: null, upstreams: ['Q'] }],
  ['limits', '$JS.unseen.API', { atLeast: 0, atMost: null, upstreams: ['Q'] }],
  ['limits', null, undefined],
])('a new mirror of a stream with %s retention behind the prefix %s removes %o', async (retention, api, removes) => {
  const session = await commandSession(createCommands);
  addStream(session.cluster, 'APP', 'Q', ['n1'], { config: { retention } });
  await session.clock.advance(20_000);
  const plan = await session.plan(mirrorOf({ name: 'Q', ...(api !== null && { external: { api } }) }));
  expect(plan.permit).toEqual(allowed);
  expect(plan.removes).toEqual(removes);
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
const perSubject: Command = {
  kind: 'streamUpdate',
  stream,
  config: JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, max_msgs_per_subject: 98 }),
};

/** One consumer has the ack policy `all`, and awaits the acks of the messages 3 to 7. */
async function withOutstandingAcks(version: string, create = createCommands) {
  const session = await commandSession(create);
  session.cluster.version = version;
  await session.clock.advance(60_000);
  session.stream.consumers = ['ALL', 'EXPLICIT', 'DONE'];
  session.stream.consumerStates?.set('ALL', { config: { ack_policy: 'all' }, delivered: 7, floor: 2 });
  session.stream.consumerStates?.set('EXPLICIT', { delivered: 7 });
  session.stream.consumerStates?.set('DONE', { config: { ack_policy: 'all' }, delivered: 7, floor: 7 });
  return session;
}

it.each<[string, string, Command, boolean]>([
  ['deleting a message', '2.15.3', deletion, true],
  ['deleting a message', '2.15.4', deletion, false],
  ['deleting an acknowledged message', '2.15.3', { ...deletion, sequence: 2 }, false],
  ['purging a subject', '2.14.10', { ...purge, filter: 'S.x' }, true],
  ['purging the oldest', '2.14.10', purge, false],
  ['a limit for each subject', '2.15.3', perSubject, true],
  ['a limit for the stream', '2.15.3', limitTo(98), false],
])(
  '%s on %s is refused while the servers would take it for an ack of others',
  async (_, version, command, isRefused) => {
    const session = await withOutstandingAcks(version);
    expect((await session.plan(command)).permit).toEqual(isRefused ? refused('acksOutstanding') : allowed);
    session.stream.consumerStates?.set('ALL', { config: { ack_policy: 'all' }, delivered: 7, floor: 7 });
    expect((await session.plan(command)).permit).toEqual(allowed);
  },
);

it('a message is not deleted on such a version while the consumers cannot be read', async () => {
  const { transport, plan } = await withOutstandingAcks('2.15.3');
  const request = transport.request.bind(transport);
  transport.request = (subject, ...rest) =>
    subject.includes('.CONSUMER.LIST.') ? Promise.resolve(failing({ code: 'timeout' })) : request(subject, ...rest);
  expect((await plan(deletion)).permit).toEqual(refused('acksUnread'));
});

const bucket = streamKey(domainName(''), accountId('APP'), streamName('KV_b'));

it.each<AccountQueryRequest>([
  { name: 'keyWrite', args: { stream: bucket, key: 'k', write: { kind: 'delete', revision: null } } },
  { name: 'keyWrite', args: { stream: bucket, key: 'k', write: { kind: 'purge', revision: null } } },
  { name: 'rollupPlan', args: { stream, subject: 'S.x', headers: [['Nats-Rollup', 'sub']] } },
])('removing a key or rolling up a subject is refused for the same fault (%#)', async (request) => {
  const session = await withOutstandingAcks('2.15.3', (deps) => createCommands({ ...deps, tenant: accountId('APP') }));
  const { commands, clock, cluster } = session;
  const { consumers, consumerStates } = session.stream;
  Object.assign(addStream(cluster, 'APP', 'KV_b', ['n1']), { consumers, consumerStates });
  const { signal } = new AbortController();
  const asked = commands.accountQuery(request, signal, { closed: signal, service: null });
  await clock.advance(1000);
  expect(await asked).toEqual(err({ kind: 'notSent', reason: 'acksOutstanding' }));
});

/** n1 runs the first version, and the other servers the second. */
async function upgrading(oldest: string, version: string, config: Record<string, unknown>) {
  const session = await commandSession(createCommands);
  session.cluster.version = version;
  nodeOf(session.cluster, 'n1').version = oldest;
  session.stream.config = config;
  session.stream.consumers = ['C'];
  await session.clock.advance(60_000);
  return session;
}

it.each([
  ['2.10.14', '2.10.27', refused('configInvalid')],
  ['2.11.17', '2.12.3', refused('configInvalid')],
  ['2.15.4', 'unknown', refused('configInvalid')],
  ['2.10.14', '2.11.17', allowed],
])('with %s beside %s, a new filter on a replicated interest stream is %o', async (oldest, version, permit) => {
  const session = await upgrading(oldest, version, { retention: 'interest' });
  const config = JSON.stringify({ durable_name: 'C', ack_policy: 'explicit', filter_subject: 'S.a' });
  const consumer = consumerKey(stream, consumerName('C'));
  expect((await session.plan({ kind: 'consumerUpdate', consumer, config })).permit).toEqual(permit);
});

it.each([
  ['2.12.15', '2.12.15', 'interest', refused('upstreamAtRisk')],
  ['2.10.27', '2.11.17', 'interest', refused('upstreamAtRisk')],
  ['2.10.27', '2.14.10', 'interest', allowed],
  ['2.12.15', '2.12.15', 'limits', allowed],
])(
  'with %s beside %s, a mirror of an R3 stream with %s retention is %o',
  async (oldest, version, retention, permit) => {
    const session = await upgrading(oldest, version, { retention });
    expect((await session.plan(mirrorOf({ name: 'S' }))).permit).toEqual(permit);
  },
);

it('a lower limit can remove messages from a stream that discards new ones if any server may apply it', async () => {
  const session = await upgrading('2.14.10', '2.15.2', { discard: 'new' });
  const config = JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, discard: 'new', max_msgs: 30 });
  expect((await session.plan({ kind: 'streamUpdate', stream, config })).removes).toEqual({ atLeast: 0, atMost: 70 });
});
