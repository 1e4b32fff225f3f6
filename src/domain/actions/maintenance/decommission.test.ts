import { describe, expect, it } from 'vitest';
import { aCluster, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { aRun, changed } from '#testing/evacuate.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { Observation } from '#domain/replies/observation.ts';
import {
  evacuationClusterOf,
  type EvacuationCluster,
  type EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import type { ChecklistStep } from './checklist.ts';
import { decommissionChecklist } from './decommission.ts';
import { leadersStep } from './steps.ts';

const n1 = serverName('n1');
const hub = domainName('');
const keyOf = (name: string) => streamKey(hub, accountId('APP'), streamName(name));
/** n5 is the meta leader so that n1 is not. */
const five = aCluster().withServers('n5', 'n1', 'n2', 'n3', 'n4');
const config = { config: true };
const full = five
  .withStream('THREE', ['n1', 'n2', 'n3'], config)
  .withStream('ONE', ['n1'], config)
  .withStream('ELSEWHERE', ['n2', 'n3', 'n4'], config);
const empty = five.withStream('THREE', ['n4', 'n2', 'n3'], config).withStream('ONE', ['n2'], config);

const seen = (observations: readonly Observation[], ms = 200) => evacuationClusterOf(modelOf(observations, ms));
/** The cluster after n1 has missed the given number of polls. */
const gone = (before: TestCluster, after = before, missed = 3) => {
  const left = after.kill('n1');
  const ms = 2000 * missed;
  return seen([...before.poll(0), ...left.rounds(2000, missed - 1), ...left.nextPoll(ms)], ms + 200);
};
const leaders = (isReached: boolean) => (cluster: EvacuationCluster, server: ServerModel) =>
  leadersStep(cluster, server, () => isReached);
const listOf = (cluster: EvacuationCluster, run: EvacuationRun | null = null, isReached = true) =>
  decommissionChecklist(cluster, n1, run, leaders(isReached));
const states = (...args: Parameters<typeof listOf>) =>
  Object.fromEntries(listOf(...args).steps.map(({ id, state }) => [id, state]));
const step = <Id extends ChecklistStep['id']>(id: Id, ...args: Parameters<typeof listOf>) =>
  listOf(...args).steps.find((one): one is Extract<ChecklistStep, { readonly id: Id }> => one.id === id)!;

describe('the decommission checklist', () => {
  it('starts with leaders when nothing is broken, and locks later steps', () => {
    const cluster = seen(full.poll(0));
    expect(states(cluster)).toEqual({
      ready: 'done',
      leaders: 'open',
      copies: 'locked',
      meta: 'done',
      stop: 'locked',
      remove: 'locked',
      whole: 'locked',
    });
    expect(step('leaders', cluster)).toMatchObject({ streams: 1, staying: 0, leadsMeta: false });
  });

  it('moves on to replicas when no other peer can take over its leaderships', () => {
    const led = full.changeStream('THREE', { leader: 'n2' });
    expect(states(seen(led.poll(0)))).toMatchObject({ leaders: 'done', copies: 'open', stop: 'locked' });
    expect(step('leaders', seen(full.poll(0)), null, false)).toMatchObject({
      state: 'blocked',
      streams: 0,
      staying: 1,
    });
  });

  it('shows replica moves in progress, whoever started them, and reports when none of the rest can move', () => {
    const moving = full.changeStream('THREE', { leader: 'n2', on: ['n2', 'n1', 'n3', 'n4'], replicas: 3 });
    expect(step('copies', seen(moving.poll(0)))).toMatchObject({ state: 'busy', moving: 1 });
    const asked = aRun({ sent: [keyOf('ONE')] });
    expect(step('copies', seen(full.changeStream('THREE', { leader: 'n2' }).poll(0)), asked)).toMatchObject({
      state: 'busy',
      moving: 1,
    });
    const wide = five.withStream('WIDE', ['n2', 'n1', 'n3', 'n4', 'n5'], config);
    expect(step('copies', seen(wide.poll(0)))).toMatchObject({ state: 'blocked', staying: 1, moving: 0 });
  });

  it('offers to stop the server once it reports being empty and is not the meta leader', () => {
    expect(states(seen(empty.poll(0)))).toMatchObject({ leaders: 'done', copies: 'done', meta: 'done', stop: 'open' });
    const cluster = seen(empty.poll(0));
    const totals = cluster.servers.find(({ name }) => name === n1)!.totals!;
    const consumers = changed(cluster, { n1: { totals: { ...totals, consumers: 2 } } });
    expect(states(consumers)).toMatchObject({ copies: 'open', stop: 'locked' });
    const leads = seen(empty.withMetaLeader('n1').poll(0));
    expect(states(leads)).toMatchObject({ leaders: 'open', meta: 'locked', stop: 'locked' });
    expect(step('leaders', leads)).toMatchObject({ streams: 0, leadsMeta: true });
  });

  it('counts the server as stopped after two missed polls or an announced shutdown', () => {
    expect(states(gone(empty, empty, 1))).toMatchObject({ copies: 'done', stop: 'busy', remove: 'locked' });
    expect(states(gone(empty))).toMatchObject({ ready: 'skipped', copies: 'done', stop: 'done', remove: 'open' });
    const left = empty.kill('n1');
    const reported = seen([...empty.poll(0), empty.departureOf('n1', 500), ...left.poll(600)], 800);
    expect(states(reported)).toMatchObject({ stop: 'done', remove: 'open' });
    expect(step('remove', reported).quorum).toEqual({ have: 4, need: 3, of: 5 });
  });

  it('does not offer removal while a stream still lists a replica on the server', () => {
    const early = gone(full, full.changeStream('THREE', { leader: 'n2' }));
    expect(states(early)).toMatchObject({ copies: 'blocked', stop: 'done', remove: 'locked' });
    expect(step('copies', early).remains).toEqual({ kind: 'notKnown' });
  });

  it('does not consider a dead, never-seen server empty while unreported streams may exist', () => {
    const left = five.kill('n1');
    const unseen = [...left.rounds(0, 2), ...left.poll(2_000)];
    const account = accountId('APP');
    const listing = (...names: string[]): readonly Observation[] => [
      { kind: 'access', at: at(2_100), account, access: 'prefix' },
      { kind: 'names', at: at(2_110), account, names: names.map(streamName) },
    ];
    const hidden = seen([...unseen, ...listing('ONLY')], 2_200);
    expect(step('copies', hidden)).toMatchObject({ state: 'unknown' });
    expect(states(hidden)).toMatchObject({ stop: 'done', remove: 'locked' });
    const closed = seen([...unseen, { kind: 'access', at: at(2_100), account, access: 'none' }], 2_200);
    expect(states(closed)).toMatchObject({ copies: 'unknown', remove: 'locked' });
    expect(states(seen([...unseen, ...listing()], 2_200))).toMatchObject({ copies: 'done', remove: 'open' });
  });

  it('does not finish while the meta group lists the server by peer ID only', () => {
    const left = five.killAndForget('n1');
    const list = listOf(seen([...left.rounds(0, 2), ...left.poll(2_000)], 2_200));
    expect(list).toMatchObject({ known: false, ended: false });
    expect(list.steps.map(({ state }) => state)).not.toContain('done');
  });

  it('ends when the meta group no longer lists the server and everything is in sync', () => {
    const out = empty.withMembers(['n5', 'n2', 'n3', 'n4']);
    const list = listOf(gone(empty, out));
    expect(list.steps.map(({ state }) => state)).toEqual([
      'skipped',
      'skipped',
      'skipped',
      'skipped',
      'done',
      'done',
      'done',
    ]);
    expect(list.ended).toBe(true);
    const filling = out.changeStream('THREE', { positions: { n3: 5 }, rows: { n3: peerRow('n3', { lag: 9 }) } });
    expect(step('whole', gone(empty, filling))).toMatchObject({
      state: 'busy',
      blockers: [{ kind: 'notWhole', streams: [{ name: 'THREE' }] }],
    });
  });

  it('does not end while the server runs, because a removed live peer rejoins', () => {
    const out = empty.withMembers(['n5', 'n2', 'n3', 'n4']);
    expect(states(seen(out.poll(0)))).toMatchObject({ stop: 'open', remove: 'locked' });
  });

  it('does not start while something else is broken', () => {
    const unresponsive = full.kill('n4');
    const cluster = seen([...full.poll(0), ...unresponsive.rounds(2000, 3), ...unresponsive.poll(8100)], 8300);
    const ready = step('ready', cluster);
    expect(ready.state).toBe('blocked');
    expect(ready.blockers.map(({ kind }) => kind)).toEqual(['silent', 'notWhole']);
    expect(states(cluster)).toMatchObject({ leaders: 'locked', copies: 'locked' });
    expect(step('ready', seen(full.withMetaLeader(null).poll(0))).blockers).toEqual([{ kind: 'noMetaLeader' }]);
  });

  it('marks no step as done while the connection or server state is unknown', () => {
    const cluster = seen(full.poll(0));
    for (const unknown of [
      { ...cluster, link: 'reconnecting' as const },
      changed(cluster, { n1: { presence: { kind: 'unknown' } } }),
    ])
      expect(new Set(Object.values(states(unknown)))).toEqual(new Set(['unknown']));
  });

  it('is finished for a server that is no longer reported, once the meta group does not list it', () => {
    const list = decommissionChecklist(seen(full.poll(0)), serverName('n9'), null, leaders(true));
    expect(list).toMatchObject({ known: false, ended: true });
    const leaderless = decommissionChecklist(
      seen(full.withMetaLeader(null).poll(0)),
      serverName('n9'),
      null,
      leaders(true),
    );
    expect(leaderless.ended).toBe(false);
    expect(leaderless.steps[0]?.state).toBe('unknown');
  });
});
