import { describe, expect, it } from 'vitest';
import { rescueChecks } from '#domain/actions/commands/command.ts';
import { accountId, clusterName, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { describeFaults, outcomeOf, type CommandTestSession, type FaultCase } from '#testing/command-faults.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { electMetaLeader, electStreamLeader } from '#testing/scripted-server/answer.ts';
import { nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const hub = domainName('');
const stream = streamKey(hub, accountId('APP'), streamName('S'));
const key = streamId('APP', 'S');

function rescued({ cluster, transport }: CommandTestSession): void {
  cluster.rescuedTo = 2;
  electMetaLeader(cluster, 'n1', transport.emit);
}
const n2 = serverName('n2');
const nothing = () => Promise.resolve();
function connectClient({ cluster, clock }: CommandTestSession, more: number): void {
  nodeOf(cluster, 'n2').clients = [{ cid: 7, started: clock.now() + more }];
}
const withClient = (session: CommandTestSession) => {
  connectClient(session, 0);
  return nothing();
};
const kill = (name: string) => async (session: CommandTestSession) => {
  nodeOf(session.cluster, name).up = false;
  await session.clock.advance(8000);
};
const cases: Readonly<Record<string, FaultCase>> = {
  'a meta leader step-down': {
    command: { kind: 'metaStepDown', domain: hub, preferred: null },
    prepare: nothing,
    apply: ({ cluster, transport }) => electMetaLeader(cluster, 'n2', transport.emit),
    interfere: ({ cluster, transport }) => electMetaLeader(cluster, 'n4', transport.emit),
  },
  'a meta leader step-down with a preferred cluster': {
    command: {
      kind: 'metaStepDown',
      domain: hub,
      preferred: null,
      within: { kind: 'cluster', name: clusterName('C1') },
    },
    prepare: nothing,
    apply: ({ cluster, transport }) => electMetaLeader(cluster, 'n2', transport.emit),
    interfere: ({ cluster, transport }) => electMetaLeader(cluster, 'n4', transport.emit),
  },
  'a stream leader step-down': {
    command: { kind: 'streamStepDown', stream, preferred: null },
    prepare: nothing,
    apply: ({ cluster, transport }) => electStreamLeader(cluster, key, 'n2', transport.emit),
    interfere: ({ cluster, transport }) => electStreamLeader(cluster, key, 'n3', transport.emit),
  },
  'moving a replica': {
    command: { kind: 'streamMove', stream, from: serverName('n3') },
    prepare: nothing,
    apply: (session) => void session.stream.copies.splice(2, 1, 'n4'),
    interfere: (session) => void session.stream.copies.splice(1, 1, 'n5'),
  },
  'removing a dead replica': {
    command: { kind: 'streamPeerRemove', stream, server: serverName('n3') },
    prepare: kill('n3'),
    apply: (session) => void session.stream.copies.splice(2, 1, 'n4'),
    interfere: ({ cluster, transport }) => electStreamLeader(cluster, key, 'n2', transport.emit),
  },
  'changing the replica count': {
    command: { kind: 'streamScale', stream, replicas: 5 },
    prepare: nothing,
    apply: (session) => void session.stream.copies.push('n4', 'n5'),
    interfere: ({ cluster, transport }) => electStreamLeader(cluster, key, 'n2', transport.emit),
  },
  'deleting a stream': {
    command: { kind: 'streamDelete', stream },
    prepare: nothing,
    apply: ({ cluster }) => void cluster.streams.delete(key),
    // Deleted and re-created by another client.
    interfere: ({ stream: one, clock }) => void (one.created = clock.now()),
  },
  'asking a client to reconnect': {
    command: { kind: 'clientNudge', server: n2, cid: 7 },
    prepare: withClient,
    apply: ({ cluster }) => void (nodeOf(cluster, 'n2').clients = []),
    interfere: (session) => connectClient(session, 1000),
  },
  'closing a connection': {
    command: { kind: 'clientClose', server: n2, cid: 7 },
    prepare: withClient,
    apply: ({ cluster }) => void (nodeOf(cluster, 'n2').clients = []),
    interfere: (session) => connectClient(session, 1000),
  },
  'reloading a configuration': {
    command: { kind: 'serverReload', server: n2 },
    prepare: nothing,
    apply: ({ cluster, clock }) => void (nodeOf(cluster, 'n2').loaded = clock.now()),
    interfere: ({ cluster, clock }) => void (nodeOf(cluster, 'n2').loaded = clock.now() - 1),
  },
  'rescuing the meta group': {
    command: { kind: 'metaRescue', domain: hub, checks: rescueChecks },
    prepare: async (session) => {
      electMetaLeader(session.cluster, null, session.transport.emit);
      for (const name of ['n3', 'n4', 'n5']) nodeOf(session.cluster, name).up = false;
      await session.clock.advance(8000);
      // Reading the model starts the ten-minute wait.
      session.model();
      await session.clock.advance(620_000);
    },
    apply: rescued,
    interfere: rescued,
  },
  'removing a dead server': {
    command: {
      kind: 'serverRemove',
      domain: hub,
      target: { kind: 'server', name: serverName('n5') },
      givenUp: { streams: 0, accounts: [] },
    },
    prepare: kill('n5'),
    apply: ({ cluster }) => void cluster.metaMembers.splice(4, 1),
    interfere: ({ cluster, transport }) => electMetaLeader(cluster, 'n4', transport.emit),
  },
};

describeFaults(createCommands, cases);

describe('two concurrent peer changes', () => {
  it('run only once: the second is aborted as already running and is not sent', async () => {
    const session = await commandSession(createCommands);
    session.answerWith(replyOf({ success: true }));
    const plan = await session.plan(cases['moving a replica']!.command);
    const [first, second] = await Promise.all([session.run(plan), session.run(plan)]);
    expect([first, second]).toContainEqual({ ok: true, value: { kind: 'aborted', reason: 'anotherRunning' } });
    expect(session.changes).toHaveLength(1);
  });
});

describe('a server error for a change that was applied anyway', () => {
  it('is reported as such: up to 2.10, a peer is removed despite error 10075', async () => {
    const session = await commandSession(createCommands);
    const removal = cases['removing a dead replica']!;
    await removal.prepare(session);
    const error = { code: 400, err_code: 10_075, description: 'peer remap failed' };
    session.answerWith(replyOf({ error }), () => void session.stream.copies.splice(2, 1));
    expect(await outcomeOf(session, removal.command)).toEqual({ kind: 'notVerified', reason: 'refusedYetChanged' });
  });
});
