import { describe, expect, it } from 'vitest';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import { rescueChecks, type Command, type Permit } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import { planCommand } from './actions.ts';
import { rescueAfter } from './meta-rescue.ts';

const domain = domainName('');
const stream = streamKey(domain, accountId('APP'), streamName('S'));
const consumer = consumerKey(stream, consumerName('C'));
const preferred = serverName('n2');
const namesOf = (count: number, from = 1) => Array.from({ length: count }, (_, index) => `n${String(index + from)}`);
const allowed: Permit = { kind: 'allowed' };
const refused = (reason: string) => ({ kind: 'refused', reason });

function permit(model: ClusterModel, command: Command, change: Partial<PermitContext> = {}): Permit {
  const context = { readOnly: false, now: model.now, maxAge: defaultMaxAge, preflight: noPreflightResult };
  const apiPrefix = (account: string) => [account, '$JS', 'API'];
  return planCommand(model, command, { ...context, apiPrefix, ...change }).permit;
}

/** All servers responded once, then some stopped responding. */
const after = (whole: TestCluster, left: TestCluster) =>
  modelOf([live(), ...whole.poll(0), ...left.rounds(50, 1), ...left.poll(100)], 200);

/** Every group size, with every number of dead peers short of all. */
const sizes = [1, 2, 3, 4, 5, 6, 7].flatMap((of) => namesOf(of).map((_, dead) => ({ of, dead, up: of - dead })));
const majority = (of: number) => Math.floor(of / 2) + 1;

describe('removing a dead server from a meta group', () => {
  it.each(sizes.filter(({ dead }) => dead > 0))('of $of with $up responding', ({ of, dead, up }) => {
    const whole = aCluster().withServers(...namesOf(of));
    const left = whole.kill(...namesOf(dead, up + 1));
    const command: Command = {
      kind: 'serverRemove',
      domain,
      target: { kind: 'server', name: serverName(`n${String(of)}`) },
      givenUp: { streams: 0, accounts: [] },
    };
    const isEnough = up >= majority(of);
    expect(permit(after(whole, left), command).kind).toBe(isEnough ? 'allowed' : 'refused');
  });
});

describe('removing a dead server from a meta group whose leader still claims leadership', () => {
  const whole = aCluster().withServers(...namesOf(5));
  const model = after(whole, whole.kill('n5'));
  const meta = model.metas.get(domain)!;
  const target = { kind: 'server', name: serverName('n5') } as const;
  const command: Command = { kind: 'serverRemove', domain, target, givenUp: { streams: 0, accounts: [] } };

  it.each([
    [{ have: 3, need: 3, of: 5 }, false, allowed],
    [{ have: 2, need: 3, of: 5 }, false, refused('noQuorum')],
    // A rescue lowers the quorum, and it stays as low without the dead server.
    [{ have: 2, need: 2, of: 5 }, true, allowed],
    [{ have: 1, need: 2, of: 5 }, true, refused('noQuorum')],
    // Without a rescue, the group of four needs three.
    [{ have: 2, need: 2, of: 5 }, false, refused('noQuorum')],
    [{ have: null, need: 3, of: 5 }, false, refused('dataTooOld')],
  ])('with %j (rescued: %s)', (quorum, rescue, expected) => {
    const metas = new Map([[domain, { ...meta, quorum, rescue }]]);
    expect(permit({ ...model, metas }, command)).toEqual(expected);
  });
});

describe('the leader of a stream', () => {
  it.each(sizes.filter(({ of }) => of <= 5))(
    'with $of replicas, $up of them responding, is asked to step down',
    ({ of, dead, up }) => {
      const whole = aCluster()
        .withServers(...namesOf(7))
        .withStream('S', namesOf(of), { config: true });
      const left = whole.kill(...namesOf(dead, up + 1));
      const isSafe = of > 1 && up > 1 && (up > majority(of) || up === of);
      const got = permit(after(whole, left), { kind: 'streamStepDown', stream, preferred: null });
      expect(got.kind).toBe(isSafe ? 'allowed' : 'refused');
      if (of > 2 && up === majority(of)) expect(got).toEqual(refused('noSpareVote'));
    },
  );

  const three = aCluster()
    .withServers(...namesOf(4))
    .withStream('S', namesOf(3), { config: true });
  const to = (server: string) => ({ kind: 'streamStepDown', stream, preferred: serverName(server) }) as const;

  it.each([
    ['are in sync', {}, allowed],
    [
      'are catching up',
      { positions: { n2: 40 }, rows: { n2: { current: false, lag: 60 } } },
      refused('preferredUnfit'),
    ],
    ['have no contact with the leader', { rows: { n2: { active: 20_000 } } }, refused('preferredUnfit')],
    ['are waiting to join', { rows: { n2: { pending: true } } }, refused('preferredUnfit')],
  ])('is asked to hand over to peers that %s', (_, change, expected) => {
    // Catching up is only detected from the second poll on.
    const [before, now] = [{ ...change, positions: { n2: 10 } }, change].map((one) => three.changeStream('S', one));
    const model = modelOf([live(), ...before!.poll(0), ...now!.poll(5000)], 5200);
    expect(permit(model, to('n2'))).toEqual(expected);
  });

  it('cannot hand over to a dead server, itself or a non-peer', () => {
    const four = three.withStream('S', namesOf(4), { config: true });
    expect(permit(after(four, four.kill('n2')), to('n2'))).toEqual(refused('preferredUnfit'));
    for (const other of ['n1', 'n4', 'n9'])
      expect(permit(modelOf([live(), ...three.poll(0)], 200), to(other))).toEqual(refused('preferredUnfit'));
  });
});

describe('a meta group rescue', () => {
  const command: Command = { kind: 'metaRescue', domain, checks: rescueChecks };
  /** Not responding from 100 ms on, observed at 200 ms. */
  function lostFor(ms: number, of = 5, up = 2) {
    const whole = aCluster().withServers(...namesOf(of));
    const left = whole.kill(...namesOf(of - up, up + 1)).withMetaLeader(null);
    const replay = new Replay();
    replay.then(50, whole.poll(0));
    const { metas } = replay.then(200, left.poll(100));
    const { leadership } = metas.get(domain)!;
    const since = 'since' in leadership ? Number(leadership.since) : 0;
    const later = since - at(0) + ms;
    return replay.then(later, left.poll(later - 100));
  }

  it('requires a full ten minutes without a leader', () => {
    expect(permit(lostFor(rescueAfter - 1), command)).toEqual(refused('tooSoon'));
    expect(permit(lostFor(rescueAfter), command)).toEqual(allowed);
  });

  it.each(sizes.filter(({ of }) => of > 1))('of $of with $up responding waits just as long', ({ of, up }) => {
    const reason = up < majority(of) ? 'tooSoon' : 'quorumThere';
    expect(permit(lostFor(rescueAfter - 1, of, up), command)).toEqual(refused(reason));
    expect(permit(lostFor(rescueAfter, of, up), command)).toEqual(allowed);
  });
});

const facts = {
  ...{ created: 'then', leader: serverName('n2'), redelivered: 0, waiting: 0, pending: 9, pushBound: false },
  ...{ delivered: { consumerSeq: 12, streamSeq: 10 }, ackFloor: { consumerSeq: 4, streamSeq: 4 }, ackPending: 6 },
  ...{ lastAcknowledged: null, paused: false, pauseUntil: null, pauseLeft: null },
  ...{ reportedAt: serverMs(1000), deliverPolicy: 'all', startSequence: 0, isPush: false, internal: false },
  ...{ priorityPolicy: 'pinned_client', priorityGroups: [{ name: 'a', client: 'one', since: serverMs(5) }] },
} as const;
const reported: PreflightResult = { kind: 'consumer', facts, config: consumerConfig({}) };
const client = { kind: 'client', own: false, client: null } as const;

type Gate = readonly [since: string, below: string, command: Command, looked: PreflightResult];
/** Requests that require a minimum server version. */
const gates: readonly Gate[] = [
  ['2.11.0', '2.10.29', { kind: 'metaStepDown', domain, preferred }, noPreflightResult],
  [
    '2.11.0',
    '2.10.29',
    { kind: 'metaStepDown', domain, preferred: null, within: { kind: 'tag', tag: 'a' } },
    noPreflightResult,
  ],
  ['2.9.0', '2.8.4', { kind: 'metaStepDown', domain, preferred: null }, noPreflightResult],
  ['2.11.0', '2.10.29', { kind: 'streamStepDown', stream, preferred }, noPreflightResult],
  ['2.15.0', '2.14.9', { kind: 'serverEvacuate', domain, server: serverName('n4') }, noPreflightResult],
  [
    '2.10.0',
    '2.9.25',
    { kind: 'serverReload', server: serverName('n1') },
    { kind: 'serverConfig', loadedAt: null, digest: null },
  ],
  ['2.10.0', '2.9.25', { kind: 'clientClose', server: serverName('n1'), cid: 3 }, client],
  ['2.10.0', '2.9.25', { kind: 'clientNudge', server: serverName('n1'), cid: 3 }, client],
  ['2.11.0', '2.10.29', { kind: 'consumerPause', consumer, until: serverMs(2000) }, reported],
  ['2.11.0', '2.10.29', { kind: 'consumerUnpin', consumer, group: 'a' }, reported],
  ['2.14.0', '2.13.9', { kind: 'consumerReset', consumer, sequence: null }, reported],
];

describe.each(gates)('a request supported from %s on', (since, below, command, preflight) => {
  const five = namesOf(5).reduce(
    (all, name) => all.changeServer(name, { tags: name === 'n5' ? [] : ['a'], version: since }),
    aCluster()
      .withServers(...namesOf(5))
      .withStream('S', namesOf(3), { config: true }),
  );
  const judge = (cluster: TestCluster) => permit(modelOf([live(), ...cluster.poll(0)], 200), command, { preflight });
  const tooOld = refused('versionTooOld');

  it(`${command.kind} is sent if all servers support it, but not if one is older`, () => {
    expect(judge(five)).not.toEqual(tooOld);
    expect(judge(five.changeServer('n5', { version: below }))).toEqual(tooOld);
    expect(judge(five.changeServer('n5', { version: `${since}-RC.1` }))).toEqual(tooOld);
    expect(judge(five.changeServer('n5', { version: 'of my own making' }))).toEqual(tooOld);
  });
});

/** Commands that are all permitted in the current state. */
const every = (
  [
    [{ kind: 'metaStepDown', domain, preferred: null }, noPreflightResult],
    [{ kind: 'streamStepDown', stream, preferred: null }, noPreflightResult],
    [{ kind: 'streamMove', stream, from: serverName('n2') }, noPreflightResult],
    [
      { kind: 'streamScale', stream, replicas: 5 },
      { kind: 'streamConfig', replicas: 3, rest: '{"name":"S"}' },
    ],
    [{ kind: 'streamDelete', stream }, noPreflightResult],
    [{ kind: 'serverEvacuate', domain, server: serverName('n4') }, noPreflightResult],
    [{ kind: 'consumerDelete', consumer }, reported],
    [{ kind: 'consumerPause', consumer, until: serverMs(2000) }, reported],
    [{ kind: 'consumerReset', consumer, sequence: null }, reported],
    [{ kind: 'consumerUnpin', consumer, group: 'a' }, reported],
  ] satisfies readonly (readonly [Command, PreflightResult])[]
).map(([command, preflight]) => ({ command, looked: preflight }));

describe.each(every)('$command.kind', ({ command, looked: preflight }) => {
  const cluster = aCluster()
    .withServers(...namesOf(5))
    .withStream('S', namesOf(3), { config: true });
  const polled = [live(), ...cluster.poll(0)];
  const change = (more: Partial<PermitContext>) => permit(modelOf(polled, 200), command, { preflight, ...more });

  it('is permitted while the data is fresh enough, to the millisecond', () => {
    const ends = [...modelOf(polled, 200).rounds.values()].map(({ endedAt }) => endedAt);
    expect(change({})).toEqual(allowed);
    expect(change({ now: at(Math.min(...ends) - at(0) + defaultMaxAge) })).toEqual(allowed);
    expect(change({ now: at(Math.max(...ends) - at(0) + defaultMaxAge + 21) })).toEqual(refused('dataTooOld'));
  });

  it.each(['stale', 'reconnecting', 'refused'] as const)(
    'is refused while the connection is %s, and always for read-only users',
    (link) => {
      const off = modelOf([...polled, { kind: 'link', at: at(150), link }], 200);
      expect(permit(off, command, { preflight })).toEqual(refused('linkNotLive'));
      expect(change({ readOnly: true })).toEqual(refused('readOnly'));
    },
  );
});

describe('a server that has missed a single poll', () => {
  const whole = aCluster()
    .withServers(...namesOf(3))
    .withStream('S', namesOf(3), { config: true });
  const single = whole.withStream('S', ['n2'], { config: true });
  const cases: readonly (readonly [string, TestCluster, Command, string])[] = [
    ['the preferred stream leader', whole, { kind: 'streamStepDown', stream, preferred }, 'preferredUnfit'],
    ['the preferred meta leader', whole, { kind: 'metaStepDown', domain, preferred }, 'preferredUnfit'],
    ['the server of an R1 stream to move', single, { kind: 'streamMove', stream, from: preferred }, 'notReported'],
    ['the server of an R1 stream to scale', single, { kind: 'streamScale', stream, replicas: 3 }, 'notReported'],
    [
      'the only successor of a leader',
      whole.changeStream('S', { rows: { n3: { active: 20_000 } } }),
      { kind: 'streamStepDown', stream, preferred: null },
      'noOtherMember',
    ],
    [
      'the only server that could take a replica',
      whole.withStream('S', ['n1', 'n3'], { config: true }),
      { kind: 'streamMove', stream, from: serverName('n3') },
      'noRoomElsewhere',
    ],
  ];

  it.each(cases)('changes no plan as %s, and is refused after a second', (_, cluster, command, reason) => {
    const left = cluster.kill('n2');
    const once = modelOf([live(), ...cluster.poll(0), ...left.liveness(100)], 200);
    expect(permit(once, command)).toEqual(permit(after(cluster, cluster), command));
    expect(permit(after(cluster, left), command)).toEqual(refused(reason));
  });
});
