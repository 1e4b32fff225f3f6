import { describe, expect, it } from 'vitest';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { realSettingsKey } from '#domain/base/temporary-settings.ts';
import type { RunDriver } from '#domain/runs/run.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { nodeOf, type ScriptedStream } from '#testing/scripted-server/cluster.ts';
import { createCommands } from '#commands/create-commands.ts';

const [domain, from] = [domainName(''), serverName('n3')];
const move = { kind: 'streamMove', stream: streamKey(domain, accountId('APP'), streamName('S')), from } as const;
const accepted = replyOf({ type: 'stream' });
const dataMissing = { kind: 'notVerified', reason: 'dataMissing' };

/** S has 100 messages and a consumer that has acknowledged 40. */
async function session(change: Partial<ScriptedStream> = {}) {
  const runs: RunDriver[] = [];
  const one = await commandSession((deps) => createCommands({ ...deps, listRun: (_, run) => void runs.push(run) }));
  Object.assign(one.stream, { lastSeq: 100, consumers: ['C'], consumedSeq: 40, ...change });
  await one.clock.advance(70_000);
  return { ...one, runs };
}

describe('after a move', () => {
  it.each([
    ['has new messages', { lastSeq: 130, consumedSeq: 90 }, null],
    ['ends earlier', { lastSeq: 20 }, { messages: 80 }],
    ['has a consumer that has started again', { consumedSeq: 0 }, { consumers: ['C'] }],
    ['has lost a consumer', { consumers: [] }, { consumers: ['C'] }],
  ])('a stream that %s is compared with what it was', async (_, afterwards, loss) => {
    const { stream, answerWith, plan, run, losses } = await session();
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'], ...afterwards }));
    expect(await run(await plan(move))).toMatchObject({ value: loss ? dataMissing : { kind: 'verified' } });
    expect(losses).toMatchObject(loss ? [{ code: 'lostInMove', held: { name: 'S' }, ...loss }] : []);
  });

  it('on 2.11, a server that has restarted meanwhile must have kept its replica for longer than it keeps orphans', async () => {
    const { stream, cluster, answerWith, plan, run, clock } = await session();
    Object.assign(cluster, { version: '2.11.17' });
    await clock.advance(70_000);
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n3', 'n4'], replicas: 3 }));
    const planned = await plan(move);
    clock.after(5000, () => Object.assign(nodeOf(cluster, 'n4'), { id: 'NAGAIN', started: clock.now() }));
    clock.after(20_000, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'] }));
    const outcome = await run(planned);
    expect(outcome).toMatchObject({ value: { kind: 'verified' } });
    expect(outcome.ok && outcome.value.kind === 'verified' && outcome.value.tookMs).toBeGreaterThan(40_000);
  });

  it('on 2.11, a comparison is repeated if a server has restarted during it', async () => {
    const { stream, cluster, answerWith, plan, run, clock } = await session();
    Object.assign(cluster, { version: '2.11.17' });
    await clock.advance(70_000);
    // The consumer is not listed at first, which keeps the comparison going.
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'], consumers: [] }));
    const planned = await plan(move);
    clock.after(3000, () => Object.assign(nodeOf(cluster, 'n4'), { id: 'NAGAIN', started: clock.now() }));
    clock.after(8000, () => Object.assign(stream, { consumers: ['C'] }));
    const outcome = await run(planned);
    expect(outcome.ok && outcome.value.kind === 'verified' && outcome.value.tookMs).toBeGreaterThan(40_000);
  });

  it.for([
    { storage: 'memory', outcome: { kind: 'notVerified', reason: 'dataUnread' } },
    { storage: 'file', outcome: { kind: 'verified' } },
  ])('an empty stream in $storage whose servers have restarted is $outcome.kind', async ({ storage, outcome }) => {
    const { stream, cluster, answerWith, plan, run, clock } = await session({
      config: { storage },
      lastSeq: 0,
      consumedSeq: 0,
    });
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n3', 'n4'], replicas: 3 }));
    const planned = await plan(move);
    for (const name of ['n1', 'n2'])
      clock.after(5000, () => Object.assign(nodeOf(cluster, name), { id: `NAGAIN${name}`, started: clock.now() }));
    clock.after(15_000, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'] }));
    expect(await run(planned)).toMatchObject({ value: outcome });
  });

  it('a copy that outlasts its action is compared when it ends', async () => {
    const { stream, answerWith, plan, run, losses, clock } = await session();
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n3', 'n4'], replicas: 3 }));
    expect(await run(await plan(move))).toMatchObject({ value: { kind: 'notVerified', reason: 'running' } });
    Object.assign(stream, { copies: ['n1', 'n2', 'n4'], lastSeq: 20 });
    await clock.advance(30_000);
    expect(losses).toMatchObject([{ code: 'lostInMove' }]);
  });

  it.each([
    [false, { kind: 'verified' }],
    [true, { kind: 'notVerified', reason: 'running' }],
  ])(
    'a run waits for a copy that takes 15 minutes, and does not claim it if cancelled: %s',
    async (isCancelled, end) => {
      const { stream, answerWith, plan, run, clock, commands } = await session();
      answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n3', 'n4'], replicas: 3 }));
      const planned = await plan(move);
      const first = await run(planned);
      const ending = first.ok && commands.finishStep(planned, first.value, () => isCancelled, {});
      await clock.advance(900_000);
      Object.assign(stream, { copies: ['n1', 'n2', 'n4'] });
      await clock.advance(10_000);
      expect(await ending).toMatchObject(end);
    },
  );

  it('an evacuation stops at a loss, and does not show the stream as moved', async () => {
    const { stream, answerWith, commands, clock } = await session();
    answerWith(accepted, () => Object.assign(stream, { copies: ['n1', 'n2', 'n4'], lastSeq: 20 }));
    await commands.evacuation.ask({ kind: 'start', server: from, domain, pace: 'paced' });
    const states = new Set();
    for (let second = 0; second < 30; second += 1) {
      await clock.advance(1000);
      states.add(commands.evacuation.run?.state.kind);
    }
    expect([...states]).toEqual(['running', 'stopped']);
    expect(commands.evacuation.run?.failed).toMatchObject([{ outcome: dataMissing }]);
  });
});

describe('an R2 interest stream on 2.15', () => {
  /** The servers apply each update, and the move if `moves`. Returns the stream's retention after each request. */
  async function moving(moves: boolean) {
    const one = await session({ copies: ['n1', 'n3'], config: { retention: 'interest', duplicate_window: 120e9 } });
    const { stream, transport } = one;
    const sent: string[] = [];
    transport.sendChange = (subject, body) => {
      const isUpdate = subject.includes('.UPDATE.');
      if (isUpdate) stream.config = JSON.parse(body) as Record<string, unknown>;
      else if (moves) stream.copies.splice(1, 1, 'n4');
      sent.push(`${isUpdate ? 'update' : 'move'} ${String(stream.config?.['retention'])}`);
      const refusal = { error: { code: 400, err_code: 10_005, description: 'no suitable peers' } };
      return Promise.resolve(isUpdate || moves ? accepted : replyOf(refusal));
    };
    return { ...one, sent };
  }

  it.each([
    [true, 'verified'],
    [false, 'failed'],
  ])('moves with Limits retention, and is set back also if the move succeeds: %s', async (moves, kind) => {
    const { stream, plan, run, sent } = await moving(moves);
    expect(await run(await plan(move))).toMatchObject({ value: { kind } });
    expect(sent).toEqual(['update limits', 'move limits', 'update interest']);
    expect(JSON.stringify(stream.config)).not.toContain(realSettingsKey);
  });

  it.each([
    [{ max_msgs: 1000 }, 'S.a', false],
    [{ max_bytes: 1e9 }, 'S.a', false],
    [{ max_msgs: 1000, sources: [{ name: 'OTHER' }] }, 'S.>', false],
    [{ max_msgs: 1000 }, 'S.>', true],
    [{ max_msgs: 1000, subjects: ['S.a'] }, 'S.*', true],
    [{}, 'S.a', true],
  ])('with %j and a consumer of %s, moves only if no unwanted message can fill it', async (config, filter, moves) => {
    const { stream, plan, clock } = await session({
      copies: ['n1', 'n3'],
      config: { retention: 'interest', ...config },
    });
    expect((await plan(move)).detour).toBe(true);
    stream.consumerStates?.set('C', { config: { filter_subject: filter } });
    await clock.advance(70_000);
    expect((await plan(move)).permit).toEqual(
      moves ? { kind: 'allowed' } : { kind: 'refused', reason: 'interestAtRisk' },
    );
  });

  it('may keep temporary settings that were sent and have not shown yet', async () => {
    const { plan, run, transport } = await moving(true);
    transport.sendChange = () => Promise.resolve(accepted);
    expect(await run(await plan(move))).toMatchObject({ value: { kind: 'notVerified', reason: 'settingsLeft' } });
  });

  it.for(['outlasts every wait', 'is cancelled'])('is set back without a person if its change %s', async (how) => {
    const { stream, plan, run, sent, clock, runs } = await moving(true);
    stream.behind.set('n4', 50);
    await run(await plan(move));
    if (how === 'is cancelled') runs[0]?.cancel?.(undefined);
    await clock.advance(how === 'is cancelled' ? 60_000 : 900_000);
    expect(sent).toEqual(['update limits', 'move limits']);
    stream.behind.clear();
    await clock.advance(20_000);
    expect([sent.at(-1), runs[0]?.holds?.()]).toEqual(['update interest', []]);
  });

  it('is neither set back nor changed again while its new replica is behind', async () => {
    const { stream, plan, run, sent, clock } = await moving(true);
    stream.behind.set('n4', 50);
    expect(await run(await plan(move))).toMatchObject({ value: { kind: 'notVerified', reason: 'running' } });
    await clock.advance(60_000);
    expect(sent).toEqual(['update limits', 'move limits']);
    const scale = await plan({ kind: 'streamScale', stream: move.stream, replicas: 1 });
    expect(await run(scale)).toMatchObject({ value: { kind: 'aborted', reason: 'heldByRun' } });
    stream.behind.clear();
    await clock.advance(20_000);
    expect(sent.at(-1)).toBe('update interest');
  });
});
