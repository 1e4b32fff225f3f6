import { describe, expect, it } from 'vitest';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json } from '#domain/config/schema/write.ts';
import { describeFaults, outcomeOf, type CommandTestSession, type FaultCase } from '#testing/command-faults.ts';
import { commandSession, failing, replyOf } from '#testing/command-session.ts';
import { electMetaLeader } from '#testing/scripted-server/answer.ts';
import { addStream, type ScriptedConsumer } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const account = accountId('APP');
const domain = domainName('');
const stream = streamKey(domain, account, streamName('S'));
const consumer = consumerKey(stream, consumerName('C'));
const text = (json: Json) => jsonText(json);
const nothing = () => Promise.resolve();
/** Defaults that servers fill in for omitted fields. */
const filled = { duplicate_window: 120_000_000_000 };

const tell = ({ stream: one }: CommandTestSession, reported: ScriptedConsumer) =>
  void one.consumerStates?.set('C', reported);
const withConsumer =
  (reported: ScriptedConsumer = {}) =>
  (session: CommandTestSession) => {
    session.stream.consumers = ['C'];
    tell(session, reported);
    return nothing();
  };
/** The consumer was deleted and re-created under the same name. */
const recreated = (session: CommandTestSession) => tell(session, { created: session.clock.now() });

const until = serverMs(1_900_000_000_000);
const pausedConfig = { config: { pause_until: new Date(until).toISOString() }, more: { paused: true } };
const pinned = (client: string): ScriptedConsumer => ({
  config: { priority_policy: 'pinned_client', priority_groups: ['g'] },
  more: { priority_groups: [{ group: 'g', pinned_client_id: client, pinned_ts: '2026-01-02T03:04:05Z' }] },
});
const purge = { kind: 'streamPurge', stream, filter: null, upToSequence: null, keep: null } as const;

const cases: Readonly<Record<string, FaultCase>> = {
  'creating a stream': {
    command: {
      kind: 'streamCreate',
      account,
      domain,
      config: text({ name: 'N', subjects: ['N.>'], num_replicas: 3 }),
    },
    prepare: nothing,
    apply: ({ cluster }) => void addStream(cluster, 'APP', 'N', ['n1', 'n2', 'n3'], { config: filled }),
    interfere: ({ cluster }) => void addStream(cluster, 'APP', 'N', ['n1'], { config: { max_msgs: 1 } }),
  },
  'updating a stream': {
    command: {
      kind: 'streamUpdate',
      stream,
      config: text({ name: 'S', subjects: ['S.>'], num_replicas: 3, max_msgs: 500 }),
    },
    prepare: nothing,
    apply: (session) => void (session.stream.config = { ...filled, max_msgs: 500 }),
    interfere: (session) => void (session.stream.config = { max_bytes: 1000 }),
  },
  'purging a stream': {
    command: purge,
    prepare: nothing,
    apply: (session) => void (session.stream.firstSeq = 101),
    interfere: (session) => void (session.stream.created = session.clock.now()),
  },
  'purging a subject': {
    command: { ...purge, filter: 'S.x', keep: 10 },
    prepare: nothing,
    apply: (session) => void (session.stream.firstSeq = 91),
    interfere: (session) => void (session.stream.config = { deny_purge: true }),
  },
  'deleting a message': {
    command: { kind: 'messageDelete', stream, sequence: 7, erase: true },
    prepare: nothing,
    apply: (session) => void session.stream.gone?.add(7),
    interfere: (session) => void session.stream.gone?.add(7),
  },
  'creating a consumer': {
    command: { kind: 'consumerCreate', stream, config: text({ durable_name: 'C', ack_policy: 'explicit' }) },
    prepare: nothing,
    apply: (session) => void withConsumer()(session),
    interfere: (session) => void withConsumer()(session),
  },
  'updating a consumer': {
    command: {
      kind: 'consumerUpdate',
      consumer,
      config: text({ durable_name: 'C', name: 'C', ack_policy: 'explicit', max_waiting: 512, max_deliver: 4 }),
    },
    prepare: withConsumer(),
    apply: (session) => tell(session, { config: { max_deliver: 4 } }),
    interfere: (session) => tell(session, { config: { max_deliver: 9 } }),
  },
  'deleting a consumer': {
    command: { kind: 'consumerDelete', consumer },
    prepare: withConsumer({ delivered: 10, floor: 4 }),
    apply: (session) => void (session.stream.consumers = []),
    interfere: recreated,
  },
  'pausing a consumer': {
    command: { kind: 'consumerPause', consumer, until },
    prepare: withConsumer(),
    apply: (session) => tell(session, pausedConfig),
    interfere: recreated,
  },
  'resuming a consumer': {
    command: { kind: 'consumerPause', consumer, until: null },
    prepare: withConsumer(pausedConfig),
    apply: (session) => tell(session, {}),
    interfere: (session) => tell(session, {}),
  },
  'resetting a consumer': {
    command: { kind: 'consumerReset', consumer, sequence: null },
    prepare: withConsumer({ delivered: 10, floor: 4 }),
    apply: (session) =>
      tell(session, { delivered: 4, floor: 4, more: { delivered: { consumer_seq: 0, stream_seq: 4 } } }),
    interfere: recreated,
  },
  'unpinning a client': {
    command: { kind: 'consumerUnpin', consumer, group: 'g' },
    prepare: withConsumer(pinned('one')),
    apply: (session) => tell(session, pinned('two')),
    interfere: (session) => tell(session, pinned('three')),
  },
};

describeFaults(createCommands, cases);

describe('creating a stream', () => {
  it('is not sent when the meta leader has changed', async () => {
    const session = await commandSession(createCommands);
    const { command } = cases['creating a stream']!;
    session.answerWith(replyOf({ success: true }));
    const outcome = await outcomeOf(session, command, () =>
      electMetaLeader(session.cluster, 'n4', session.transport.emit),
    );
    expect(outcome).toMatchObject({ kind: 'aborted', reason: 'planChanged' });
    expect(session.changes).toEqual([]);
  });

  it('reports dropped fields by name immediately and is not verified', async () => {
    const session = await commandSession(createCommands);
    const { command } = cases['creating a stream']!;
    session.answerWith(replyOf({}), () => {
      addStream(session.cluster, 'APP', 'N', ['n1', 'n2', 'n3'], { config: { ...filled, subjects: ['other'] } });
    });
    const began = session.clock.now();
    expect(await outcomeOf(session, command)).toEqual({
      kind: 'notVerified',
      reason: 'fieldsDropped',
      fields: ['subjects'],
    });
    expect(session.clock.now() - began).toBeLessThan(1000);
  });
});

describe('an update based on the current configuration', () => {
  it('is aborted with a reason if another client has changed the configuration', async () => {
    const session = await commandSession(createCommands);
    const { command, interfere } = cases['updating a stream']!;
    const { basis } = await session.plan(command);
    const present = basis.asked?.slice(basis.asked.indexOf('\n') + 1);
    const outcome = await outcomeOf(session, { ...command, present } as Command, () => {
      interfere(session);
    });
    expect(outcome).toEqual({ kind: 'aborted', reason: 'changedMeanwhile' });
    expect(session.changes).toEqual([]);
  });
});

describe('an age limit', () => {
  it.each([
    [200, undefined],
    [40, { atLeast: 69, atMost: 84 }],
    [5, { atLeast: 100, atMost: 100 }],
  ])('of %i s deletes %o of 100 messages published one per second until 10 s ago', async (age, removes) => {
    const session = await commandSession(createCommands);
    Object.assign(session.stream, { lastSeq: 100, lastTime: session.clock.now() - 10_000 });
    const config = { name: 'S', subjects: ['S.>'], num_replicas: 3, max_age: age * 1_000_000_000 };
    expect((await session.plan({ kind: 'streamUpdate', stream, config: text(config) })).removes).toEqual(removes);
  });
});

describe('a deleted consumer', () => {
  it('counts as deleted when a client re-creates it immediately, and the result reports that', async () => {
    const session = await commandSession(createCommands);
    const { command, prepare } = cases['deleting a consumer']!;
    await prepare(session);
    session.answerWith(replyOf({ success: true }), () => recreated(session));
    expect(await outcomeOf(session, command)).toMatchObject({
      kind: 'verified',
      result: { kind: 'consumerDeleted', isBack: true },
    });
  });
});

describe('a deletion whose request is lost', () => {
  it.each<[Command, string, number]>([
    [{ kind: 'streamDelete', stream }, '.STREAM.INFO.', 10_059],
    [{ kind: 'consumerDelete', consumer }, '.CONSUMER.INFO.', 10_059],
    [{ kind: 'consumerDelete', consumer }, '.CONSUMER.INFO.', 10_014],
  ])('is not verified by a server that does not run its replica (%#)', async (command, info, code) => {
    const session = await commandSession(createCommands);
    await withConsumer()(session);
    const { transport } = session;
    const request = transport.request.bind(transport);
    const notFound = replyOf({ error: { code: 404, err_code: code, description: 'not found' } });
    session.answerWith(failing({ code: 'outcomeUnknown' }), () => {
      transport.request = (subject, ...rest) =>
        subject.includes(info) ? Promise.resolve(notFound) : request(subject, ...rest);
    });
    expect(await outcomeOf(session, command)).toEqual({ kind: 'notVerified', reason: 'timeout' });
  });
});

describe('a stream that is being converted', () => {
  const limited = { name: 'S', subjects: ['S.>'], num_replicas: 3, max_msgs: 500, ...filled };
  const edit = (change: object): Command => ({
    kind: 'streamUpdate',
    stream,
    config: JSON.stringify({ ...limited, ...change }),
  });

  it.each<[string, Command, boolean]>([
    ['a purge', purge, false],
    ['the deletion of a message', { kind: 'messageDelete', stream, sequence: 7, erase: true }, false],
    ['scaling', { kind: 'streamScale', stream, replicas: 1 }, false],
    ['a lower limit', edit({ max_msgs: 400 }), false],
    ['a new limit', edit({ max_msgs: 600, max_bytes: 1e6 }), false],
    ['another edit', edit({ max_msgs: 600, description: 'new' }), false],
    ['a higher limit', edit({ max_msgs: 600 }), true],
    ['the removal of a limit', edit({ max_msgs: -1 }), true],
    ['a step-down, while it is stopped', { kind: 'streamStepDown', stream, preferred: null }, true],
    ['its deletion', { kind: 'streamDelete', stream }, false],
  ])('allows %s (%#) only if the copy stays true', async (_, command, isAllowed) => {
    const converting = new Set([stream]);
    const session = await commandSession((deps) =>
      createCommands({ ...deps, runOn: (key) => (converting.has(key) ? { state: 'stopped' } : undefined) }),
    );
    session.stream.config = limited;
    const allowed = { kind: 'allowed' };
    expect((await session.plan(command)).permit).toEqual(
      isAllowed ? allowed : { kind: 'refused', reason: 'heldByRun' },
    );
    converting.clear();
    expect((await session.plan(command)).permit).toEqual(allowed);
  });
});

describe('a purge while messages keep arriving', () => {
  it('is verified by the removal of the old messages, regardless of new ones', async () => {
    const done = await commandSession(createCommands);
    done.answerWith(replyOf({ success: true, purged: 90 }), () => {
      done.stream.firstSeq = 91;
      done.stream.lastSeq = 130;
    });
    expect(await outcomeOf(done, { ...purge, keep: 10 })).toMatchObject({ kind: 'verified', result: { left: 40 } });
    const undone = await commandSession(createCommands);
    undone.answerWith(replyOf({ success: true, purged: 0 }), () => {
      undone.stream.lastSeq = 500;
    });
    expect(await outcomeOf(undone, { ...purge, filter: 'S.x' })).toMatchObject({ kind: 'notVerified' });
  });
});
