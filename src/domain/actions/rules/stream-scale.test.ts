import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { atAssetLimit } from '#testing/placement.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { isUnderReplicated } from '#domain/actions/preconditions/group.ts';
import { changesPeers, planCommand, preflightOf, verdictOf } from './actions.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const to = (replicas: number) => ({ kind: 'streamScale', stream, replicas }) as const;
const three = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true, lastSeq: 500 });
const single = three.withStream('S', ['n1'], { config: true });
const read = (replicas: number, rest = '{"max_age":9007199254740993,"name":"S"}'): PreflightResult => ({
  kind: 'streamConfig',
  replicas,
  rest,
});
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (account) => [account, '$JS', 'API'],
  preflight: read(3),
};
const planned = (observations: readonly Observation[], replicas: number, change: Partial<PermitContext> = {}) =>
  planCommand(modelOf(observations, 200), to(replicas), { ...context, ...change });
const plan = (cluster: TestCluster, replicas: number, change: Partial<PermitContext> = {}) =>
  planned(cluster.poll(0), replicas, change);
const refused = (reason: string) => ({ kind: 'refused', reason });

describe('changing the replica count', () => {
  it("reads the stream's configuration and counts as a membership change", () => {
    expect(preflightOf(modelOf(three.poll(0), 200), to(5))).toEqual({
      kind: 'streamConfig',
      account: 'APP',
      domain: '',
      stream: 'S',
    });
    expect(changesPeers(to(5))).toBe(true);
  });

  it('sends the configuration back exactly as read, with only the count changed', () => {
    expect(plan(three, 5)).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', asked: '{"num_replicas":3,"max_age":9007199254740993,"name":"S"}' },
      effect: {
        kind: 'replicasChange',
        from: 3,
        to: 5,
        before: { of: 3, need: 2 },
        after: { of: 5, need: 3 },
        present: ['n1', 'n2', 'n3'],
        candidates: ['n4', 'n5'],
      },
      request: {
        subject: ['APP', '$JS', 'API', 'STREAM', 'UPDATE', 'S'],
        body: '{"num_replicas":5,"max_age":9007199254740993,"name":"S"}',
      },
      cli: 'nats stream edit S --replicas=5 --force',
    });
  });

  it('is refused and has no request while the configuration is unread', () => {
    expect(plan(three, 5, { preflight: { kind: 'nothing' } })).toMatchObject({
      permit: refused('configUnread'),
      request: null,
    });
  });

  it('is refused for read-only users, without access, and for an unchanged or invalid count', () => {
    expect(plan(three, 5, { readOnly: true }).permit).toEqual(refused('readOnly'));
    expect(plan(three, 5, { apiPrefix: () => null })).toMatchObject({ permit: refused('noAccess'), request: null });
    for (const replicas of [0, 3, 6]) expect(plan(three, replicas).permit).toEqual(refused('sameReplicas'));
  });

  it('is refused when fewer servers could hold a replica than requested', () => {
    const four = three.kill('n5');
    const dead = [...three.poll(0), ...four.rounds(50, 1), ...four.poll(100)];
    expect(planned(dead, 5).permit).toEqual(refused('tooFewServers'));
    expect(planned(dead, 4).permit).toEqual({ kind: 'allowed' });
    // A late server still counts.
    expect(planned([...three.poll(0), ...four.nextPoll(100)], 5).permit).toEqual({ kind: 'allowed' });
  });

  it('is refused when the candidates share a value of the unique tag', () => {
    const zones = { n1: 'a', n2: 'b', n3: 'c', n4: 'd', n5: 'D' };
    const tagged = Object.entries(zones).reduce(
      (all, [name, zone]) => all.changeServer(name, { tags: [`az:${zone}`] }),
      three,
    );
    const model = modelOf(tagged.poll(0), 200);
    const servers = [...model.servers].map(
      ([name, one]) => [name, { ...one, totals: one.totals && { ...one.totals, uniqueTag: 'az:' } }] as const,
    );
    const permit = (replicas: number) =>
      planCommand({ ...model, servers: new Map(servers) }, to(replicas), context).permit;
    expect(permit(4)).toEqual({ kind: 'allowed' });
    expect(permit(5)).toEqual(refused('tooFewServers'));
  });

  it('is refused at the HA asset limit, which an R1 stream does not count toward yet', () => {
    const model = atAssetLimit(modelOf(single.poll(0), 200), '2.15.3');
    expect(planCommand(model, to(3), { ...context, preflight: read(1) }).permit).toEqual(refused('tooFewServers'));
  });

  it('is refused while a replica is not responding or lacks messages, except to keep only the leader', () => {
    const dead = [...three.poll(0), ...three.kill('n3').poll(100)];
    expect(planned(dead, 5).permit).toEqual(refused('othersIncomplete'));
    expect(planned(dead, 2).permit).toEqual(refused('othersIncomplete'));
    expect(planned(dead, 1).permit).toEqual({ kind: 'allowed' });
  });

  it('is refused without a leader and during a membership change', () => {
    expect(plan(three.changeStream('S', { leader: null }), 1).permit).toEqual(refused('noLeader'));
    const growing = three.changeStream('S', { on: ['n1', 'n2', 'n3', 'n4'], replicas: 3 });
    expect(plan(growing, 1).permit).toEqual(refused('changing'));
  });

  it('is done when all replicas are in sync and nothing else in the configuration has changed', () => {
    const before = plan(single, 3, { preflight: read(1) });
    expect(before.permit).toEqual({ kind: 'allowed' });
    const verdict = (cluster: TestCluster, preflight: PreflightResult) =>
      verdictOf(modelOf([...single.poll(0), ...cluster.poll(300)], 500), before, preflight);
    expect(verdict(three, read(3))).toEqual({ kind: 'done', result: { kind: 'copies', members: ['n1', 'n2', 'n3'] } });
    expect(verdict(three, read(3, '{"max_age":0,"name":"S"}'))).toEqual({ kind: 'open', reason: 'otherChange' });
    expect(verdict(single, read(1))).toEqual({ kind: 'open', reason: 'timeout' });
    expect(verdict(three, { kind: 'nothing' })).toEqual({ kind: 'open', reason: 'timeout' });
    const copying = three.changeStream('S', { positions: { n3: 10 } });
    expect(verdict(copying, read(3))).toEqual({ kind: 'open', reason: 'running' });
    const leaderless = three.changeStream('S', { leader: null });
    expect(verdict(leaderless, read(3))).toEqual({ kind: 'open', reason: 'leaderless' });
  });

  it('to R1 is done only when the other replicas are gone', () => {
    const before = plan(three, 1);
    const verdict = (cluster: TestCluster) =>
      verdictOf(modelOf([...three.poll(0), ...cluster.poll(300)], 500), before, read(1));
    expect(verdict(single)).toEqual({ kind: 'done', result: { kind: 'copies', members: ['n1'] } });
    expect(verdict(three.changeStream('S', { replicas: 1 }))).toEqual({ kind: 'open', reason: 'running' });
  });
});

describe('a stream', () => {
  it('is under-replicated when it has a leader and fewer replicas than configured', () => {
    const shortIn = (cluster: TestCluster) => isUnderReplicated(modelOf(cluster.poll(0), 200).streams.get(stream)!);
    expect(shortIn(three)).toBe(false);
    expect(shortIn(three.changeStream('S', { on: ['n1', 'n2'] }))).toBe(true);
    expect(shortIn(three.changeStream('S', { on: ['n1', 'n2'], leader: null }))).toBe(false);
  });
});
