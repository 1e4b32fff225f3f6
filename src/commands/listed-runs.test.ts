import { describe, expect, it } from 'vitest';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { sleep } from '#lib/waiting.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { nodeOf, type ScriptedStream } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';
import { resumePeerChange } from './peer-change/resume.ts';

const [domain, server] = [domainName(''), serverName('n3')];
const key = streamKey(domain, accountId('APP'), streamName('S'));
const start = { kind: 'start', server, domain, pace: 'paced' } as const;
const cancel = { kind: 'cancel', server, domain } as const;
const accepted = replyOf({ type: 'stream' });

/** A session with the list of runs. Saving them takes `saveTime` (ms). */
async function session(change: Partial<ScriptedStream> = {}, { saveTime = 0, imports = ['APP'] } = {}) {
  let runs!: RunsModule;
  const one = await commandSession(
    (deps) => {
      runs = new RunsModule({ clock: deps.clock, onChange: () => undefined } as never);
      return createCommands({
        ...deps,
        listRun: (...run) => void runs.add(...run),
        runOn: (...asked) => runs.holderOf(...asked),
        saveRuns: () => (saveTime > 0 ? sleep(deps.clock, saveTime) : Promise.resolve()),
      });
    },
    { imports },
  );
  Object.assign(one.stream, { lastSeq: 100, consumers: ['C'], consumedSeq: 40, ...change });
  await one.clock.advance(70_000);
  const listed = (kind = 'evacuation') => [...runs.rows.values()].find(({ task }) => task.kind === kind)!;
  return { ...one, runs, listed, evacuation: one.commands.evacuation };
}

describe('a move', () => {
  it('cannot be given up while its stream has temporary settings', async () => {
    const config = { retention: 'interest', duplicate_window: 120e9 };
    const { stream, transport, plan, run, clock, runs, listed } = await session({ copies: ['n1', 'n3'], config });
    transport.sendChange = (subject, body) => {
      if (subject.includes('.UPDATE.')) stream.config = JSON.parse(body) as typeof config;
      else stream.copies.splice(1, 1, 'n4');
      return Promise.resolve(accepted);
    };
    stream.behind.set('n4', 50);
    await run(await plan({ kind: 'streamMove', stream: key, from: server }));
    await runs.control(listed('peerChange').id, 'cancel', undefined);
    await clock.advance(130_000);
    expect(listed('peerChange')).toMatchObject({ state: 'stopped', controls: [] });
    stream.behind.clear();
    await clock.advance(60_000);
    expect([stream.config?.['retention'], listed('peerChange').controls]).toEqual(['interest', ['cancel']]);
  });

  it('without temporary settings holds nothing after a restart, even without access to its account', async () => {
    const { commands, clock, runs } = await session({}, { imports: [] });
    void resumePeerChange(
      commands.pipeline,
      { id: 'earlier', person: null, byTenant: false, startedAt: 0 } as never,
      key,
    );
    await clock.advance(30_000);
    expect(runs.holderOf(key)).toBeUndefined();
  });
});

describe('an evacuation', () => {
  it('does not cancel another tool’s move if that may remove messages', async () => {
    const one = await session({ copies: ['n3'], leader: 'n3', config: { retention: 'interest' } });
    Object.assign(one.cluster, { version: '2.11.17' });
    Object.assign(one.stream, { replicas: 1, copies: ['n3', 'n4'] });
    await one.clock.advance(70_000);
    await one.evacuation.ask(cancel);
    await one.clock.advance(30_000);
    expect([one.changes, one.listed().state]).toEqual([[], 'stopped']);
  });

  it('stops cancelling if that is refused for long, and does not start meanwhile', async () => {
    const { stream, cluster, evacuation, clock, answerWith, listed } = await session();
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n3', 'n4'], replicas: 3 }));
    await evacuation.ask(start);
    await clock.advance(5000);
    for (const name of ['n3', 'n4']) nodeOf(cluster, name).up = false;
    await clock.advance(90_000);
    void evacuation.ask(cancel);
    await clock.advance(2000);
    expect(await evacuation.ask(start)).toEqual({ kind: 'anotherRunning' });
    await clock.advance(120_000);
    expect(listed().state).toBe('stopped');
  });

  it.for(['saved', 'paused'])('stops at a loss that is found while it is %s', async (when) => {
    const { stream, answerWith, evacuation, clock, listed } = await session({}, { saveTime: 200 });
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'], lastSeq: 20 }));
    await evacuation.ask(start);
    await clock.advance(2000);
    if (when === 'paused') await evacuation.ask({ kind: 'pause' });
    await clock.advance(40_000);
    expect(listed().state).toBe('stopped');
  });

  it('moves a stream on resuming that another run had to itself', async () => {
    const { stream, answerWith, evacuation, clock, runs } = await session();
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'] }));
    const held = [key];
    const task = { kind: 'verification', streams: [key], movesLeaders: true };
    runs.add({ task } as never, {
      status: () => ({ state: 'running', progress: { done: 0, of: 1 } }),
      holds: () => held,
    });
    await evacuation.ask(start);
    await clock.advance(10_000);
    held.pop();
    await evacuation.ask(start);
    await clock.advance(60_000);
    expect(stream.copies).toEqual(['n1', 'n2', 'n4']);
  });
});
