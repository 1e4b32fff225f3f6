import { describe, expect, it } from 'vitest';
import {
  evacuationClusterOf,
  type EvacuationRequest,
  type EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { err } from '#lib/result.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { aRun } from '#testing/evacuate.ts';
import { electMetaLeader } from '#testing/scripted-server/answer.ts';
import { addStream, nodeOf } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const server = serverName('n3');
const hub = domainName('');
const start = { kind: 'start', server, domain: hub, pace: 'paced' } as const;
const accepted = replyOf({ type: 'stream' });
const refused = replyOf({ error: { code: 400, err_code: 10_005, description: 'no suitable peers' } });

/** A session whose servers carry out every request. n3 holds four streams, including S. */
async function session(isReadOnly = false, earlier: EvacuationRun | null = null) {
  const base = await commandSession(createCommands, {
    isReadOnly,
  });
  for (const name of ['A', 'B', 'C']) addStream(base.cluster, 'APP', name, ['n1', 'n2', 'n3']);
  await base.clock.advance(70_000);
  const driver = {
    ask: (request: EvacuationRequest) => base.commands.evacuation.ask(request, undefined, earlier),
    get run() {
      return base.commands.evacuation.run ?? null;
    },
  };
  /** Completes the most recently requested move. */
  const move = () => {
    const name = base.changes.at(-1)?.split('.').at(-1);
    const stream = [...base.cluster.streams.values()].find((one) => one.name === name);
    stream?.copies.splice(2, 1, 'n4');
  };
  const until = async (what: () => boolean) => {
    for (let steps = 0; steps < 4000 && !what(); steps += 1) await base.clock.advance(50);
    expect(what()).toBe(true);
  };
  const becomes = (kind: string) => until(() => driver.run?.state.kind === kind);
  const remains = () => evacuation(evacuationClusterOf(base.model()), server, hub, driver.run).remains;
  return { ...base, driver, move, until, becomes, remains };
}

describe('the evacuation runner', () => {
  it('moves each stream once through the action pipeline, then finishes', async () => {
    const { driver, answerWith, move, becomes, changes, until, remains } = await session();
    answerWith(accepted, move);
    expect(await driver.ask(start)).toBeNull();
    await becomes('ended');
    const names = ['S', 'A', 'B', 'C'].map((name) => `APP.$JS.API.STREAM.PEER.EVACUATE.${name}`);
    expect([...changes].sort()).toEqual(names.sort());
    expect(driver.run?.streams).toHaveLength(4);
    await until(() => remains().kind === 'nothing');
  });

  it('allows another peer change as soon as it has ended', async () => {
    const { driver, answerWith, move, until } = await session();
    answerWith(accepted, move);
    await driver.ask(start);
    await until(() => driver.run?.state.kind === 'ended' && driver.run.sent.length === 0);
    expect(await driver.ask({ ...start, server: serverName('n2') })).toBeNull();
  });

  it.each([
    ['start', 'ended', 4],
    ['cancel', 'cancelled', 0],
  ] as const)('takes over an interrupted evacuation only when asked to %s', async (kind, end, requests) => {
    const earlier = aRun({ server, state: { kind: 'paused', interrupted: 'running' } });
    const { driver, answerWith, move, becomes, changes } = await session(false, earlier);
    answerWith(accepted, move);
    expect(changes).toEqual([]);
    expect(await driver.ask({ ...start, kind })).toBeNull();
    await becomes(end);
    expect(changes).toHaveLength(requests);
    expect(driver.run?.startedAt).toBe(earlier.startedAt);
  });

  it('starts no new moves while paused, and resumes', async () => {
    const { driver, answerWith, move, becomes, changes, clock, cluster, commands, plan, until } = await session();
    answerWith(accepted);
    await driver.ask(start);
    await until(() => changes.length === 2);
    await driver.ask({ kind: 'pause' });
    for (const { name, copies: replicas } of cluster.streams.values())
      if (changes.some((subject) => subject.endsWith(`.${name}`))) replicas.splice(2, 1, 'n4');
    await until(() => driver.run?.sent.length === 0);
    await clock.advance(10_000);
    expect(changes).toHaveLength(2);
    answerWith(accepted, move);
    // The lock is released during the pause.
    const other = await plan({ kind: 'streamCancelMove', stream: driver.run!.streams[0]! });
    const outcome = commands.run(other, new AbortController().signal);
    await clock.advance(1000);
    expect(await outcome).toMatchObject({ value: { kind: 'aborted', reason: 'notChanging' } });
    await driver.ask(start);
    await becomes('ended');
    expect(changes).toHaveLength(4);
  });

  it('stops when a move is refused, and skips that stream when resumed', async () => {
    const { driver, answerWith, move, becomes, changes } = await session();
    answerWith(refused);
    await driver.ask(start);
    await becomes('stopped');
    expect(driver.run).toMatchObject({ state: { alarm: { kind: 'moveFailed' } } });
    const before = driver.run!.failed.length;
    expect(driver.run!.failed[0]?.outcome).toMatchObject({ kind: 'failed', code: 10_005 });
    answerWith(accepted, move);
    await driver.ask(start);
    await becomes('ended');
    expect(new Set(changes).size).toBe(4);
    expect(driver.run!.failed.length).toBeGreaterThanOrEqual(before);
  });

  it('stops when another server stops responding, and does not start while one is not responding', async () => {
    const { driver, answerWith, becomes, cluster, changes, clock } = await session();
    answerWith(accepted);
    await driver.ask(start);
    await clock.advance(1000);
    nodeOf(cluster, 'n5').up = false;
    await becomes('stopped');
    expect(driver.run).toMatchObject({ state: { alarm: { kind: 'serverSilent', server: 'n5' } } });
    expect(changes).toHaveLength(2);
    expect(await driver.ask(start)).toEqual({ kind: 'serverSilent', server: 'n5' });
  });

  it('waits out a reconnect of a few seconds and continues', async () => {
    const { driver, answerWith, becomes, changes, transport, clock, move } = await session();
    answerWith(accepted, move);
    await driver.ask(start);
    transport.silent = true;
    transport.setState('reconnecting');
    await clock.advance(10_000);
    expect(driver.run?.state.kind).toBe('running');
    expect(changes).toEqual([]);
    transport.silent = false;
    transport.setState('live');
    await becomes('ended');
    expect(changes).toHaveLength(4);
  });

  it('stops when the connection stays down', async () => {
    const { driver, answerWith, becomes, transport, clock } = await session();
    answerWith(accepted);
    await driver.ask(start);
    await clock.advance(1000);
    transport.silent = true;
    transport.setState('reconnecting');
    await becomes('stopped');
    expect(driver.run).toMatchObject({ state: { alarm: { kind: 'linkNotLive' } } });
  });

  it('cancels running moves, including those in an unknown state', async () => {
    const { driver, answerWith, becomes, changes, cluster, until } = await session();
    // As in 2.10 and earlier: the stream has an extra replica until the move is cancelled.
    const grow = () => {
      const [what, name] = [changes.at(-1)?.includes('CANCEL_MOVE'), changes.at(-1)?.split('.').at(-1)];
      const stream = [...cluster.streams.values()].find((one) => one.name === name);
      if (what === true) stream?.copies.splice(3, 1);
      else if (stream) {
        stream.replicas = 3;
        stream.copies.push('n4');
      }
    };
    answerWith(accepted, grow);
    await driver.ask(start);
    await until(() => changes.length === 2);
    await driver.ask({ kind: 'cancel', server, domain: hub });
    await becomes('cancelled');
    expect(changes.filter((subject) => subject.includes('CANCEL_MOVE'))).toHaveLength(2);
    for (const { copies: replicas } of cluster.streams.values()) expect(replicas).toEqual(['n1', 'n2', 'n3']);
  });

  it('cancels and retries a move that left its stream without a leader', async () => {
    const { driver, answerWith, move, becomes, changes, cluster } = await session();
    const wanderer = [...cluster.streams.values()].find(({ name }) => name === 'S')!;
    let isStuck = false;
    answerWith(accepted, () => {
      const last = changes.at(-1) ?? '';
      if (last.includes('CANCEL_MOVE')) {
        wanderer.copies.splice(3, 1);
        wanderer.leader = 'n1';
      } else if (last.endsWith('.S') && !isStuck) {
        isStuck = true;
        wanderer.replicas = 3;
        wanderer.copies.push('n4');
        wanderer.leader = null;
      } else move();
    });
    await driver.ask(start);
    await becomes('ended');
    expect(
      changes.filter((subject) => subject.endsWith('.S')).map((subject) => subject.includes('CANCEL_MOVE')),
    ).toEqual([false, true, false]);
    expect(driver.run?.failed).toEqual([]);
  });

  it('limits its requests while cancelling without a connection, then continues', async () => {
    const { driver, answerWith, becomes, changes, transport, clock, until } = await session();
    answerWith(accepted);
    await driver.ask(start);
    await until(() => changes.length === 2);
    const gather = transport.gather.bind(transport);
    let asked = 0;
    // Fails immediately, as without a connection. Stops responding to a caller that retries in a tight loop.
    const unseen = new Promise<never>(() => undefined);
    transport.gather = () =>
      (asked += 1) > 200 ? unseen : Promise.resolve(err({ code: 'notLive', state: 'reconnecting' }));
    transport.setState('reconnecting');
    await driver.ask({ kind: 'cancel', server, domain: hub });
    await clock.advance(5_000);
    expect(asked).toBeLessThan(100);
    transport.gather = gather;
    transport.setState('live');
    await becomes('cancelled');
  });

  it('moves the meta leader first', async () => {
    const { driver, answerWith, becomes, cluster, transport, changes, move, clock } = await session();
    electMetaLeader(cluster, 'n3', transport.emit);
    await clock.advance(6000);
    answerWith(accepted, () => {
      if (changes.at(-1)?.endsWith('META.LEADER.STEPDOWN') === true) electMetaLeader(cluster, 'n1', transport.emit);
      else move();
    });
    await driver.ask(start);
    await becomes('ended');
    expect(changes[0]).toBe('$JS.API.META.LEADER.STEPDOWN');
    expect(changes).toHaveLength(5);
  });

  it('retries evacuating the whole server if a server missed the poll before the request', async () => {
    const { driver, answerWith, becomes, changes, cluster, clock, until } = await session();
    answerWith(accepted, () => {
      for (const { copies: replicas } of cluster.streams.values()) replicas.splice(2, 1, 'n4');
    });
    expect(await driver.ask({ ...start, pace: 'allAtOnce' })).toBeNull();
    nodeOf(cluster, 'n2').up = false;
    await until(() => driver.run?.askedAll === false || driver.run?.state.kind === 'stopped');
    expect(changes).toEqual([]);
    nodeOf(cluster, 'n2').up = true;
    await clock.advance(3000);
    await becomes('ended');
    expect(changes).toEqual(['$JS.API.SERVER.EVACUATE']);
  });

  it('does not count a step-down that was never sent', async () => {
    const { driver, answerWith, becomes, changes, cluster, transport, clock, until, move } = await session();
    electMetaLeader(cluster, 'n3', transport.emit);
    await clock.advance(6000);
    answerWith(accepted, () => {
      if (changes.at(-1)?.endsWith('META.LEADER.STEPDOWN') === true) electMetaLeader(cluster, 'n1', transport.emit);
      else move();
    });
    expect(await driver.ask(start)).toBeNull();
    expect(driver.run?.stepDowns).toBe(1);
    nodeOf(cluster, 'n3').up = false;
    await until(() => driver.run?.stepDowns === 0 || driver.run?.state.kind === 'stopped');
    nodeOf(cluster, 'n3').up = true;
    await becomes('ended');
    expect(changes).toHaveLength(5);
    expect(driver.run?.stepDowns).toBe(1);
  });

  it('is refused for a read-only user and while another action is running', async () => {
    const reader = await session(true);
    expect(await reader.driver.ask(start)).toEqual({ kind: 'readOnly' });
    const { driver, answerWith, commands, plan, model, clock, changes } = await session();
    answerWith(accepted);
    const [stream] = model().streams.keys();
    const running = commands.run(
      await plan({ kind: 'streamMove', stream: stream!, from: server }),
      new AbortController().signal,
    );
    await clock.advance(100);
    expect(await driver.ask(start)).toEqual({ kind: 'anotherRunning' });
    expect(changes).toHaveLength(1);
    await clock.advance(40_000);
    await running;
    await driver.ask(start);
    expect(await driver.ask({ ...start, server: serverName('n2') })).toEqual({ kind: 'anotherRunning' });
  });
});
