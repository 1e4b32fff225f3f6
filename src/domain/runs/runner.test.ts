import { expect, it } from 'vitest';
import { streamKey, accountId, domainName, streamName } from '#domain/base/ids.ts';
import { sleep } from '#lib/waiting.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { Runner, type RunKind } from './runner.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));

/** Three steps of a second each. `log` has what the runner has asked for. */
function started(change: Partial<RunKind> = {}) {
  const [clock, session, log] = [fakeClock(), new AbortController(), new Array<string>()];
  let done = 0;
  const kind: RunKind = {
    step: async (signal) => {
      log.push('step');
      await sleep(clock, 1000, signal);
      if (!signal.aborted) done += 1;
      return done === 3 ? 'done' : 'more';
    },
    save: () => Promise.resolve(log.push('save') > 0),
    progress: () => ({ done, of: 3 }),
    holds: () => [stream],
    canPause: true,
    ...change,
  };
  const runner = new Runner(kind, { clock, signal: session.signal });
  return { clock, session, log, runner, ended: runner.start() };
}

it('saves before and after each step, and lets go of its streams at the end', async () => {
  const { clock, log, runner } = started();
  await clock.advance(2500);
  expect([runner.state, runner.holds()]).toEqual(['running', [stream]]);
  await clock.advance(1000);
  expect([runner.state, runner.holds()]).toEqual(['done', []]);
  expect(log).toEqual(['save', 'step', 'save', 'step', 'save', 'step', 'save']);
});

it('takes no step that a crash would forget', async () => {
  const { clock, log, runner } = started({ save: () => Promise.resolve(false) });
  await clock.advance(5000);
  expect([runner.state, log]).toEqual(['stopped', []]);
});

it('goes on from where it was paused', async () => {
  const { clock, runner } = started();
  await clock.advance(1500);
  runner.pause?.();
  await clock.advance(5000);
  expect(runner.status()).toEqual({ state: 'paused', progress: { done: 1, of: 3 } });
  void runner.start('ann', 'running');
  await clock.advance(2000);
  expect(runner.state).toBe('done');
});

it.for([
  ['done', 'cancelled'],
  ['more', 'done'],
  ['stopped', 'stopped'],
] as const)('is undone when it is cancelled: %s', async ([outcome, state]) => {
  const undone: boolean[] = [];
  const { clock, runner } = started({ undo: (signal) => (undone.push(signal.aborted), Promise.resolve(outcome)) });
  runner.cancel();
  await clock.advance(5000);
  expect([runner.state, undone]).toEqual([state, [false]]);
});

it('reverts its temporary change without a person, and holds its streams until then', async () => {
  const world = { isReachable: false, mustRevert: true };
  const { clock, runner } = started({
    step: () => Promise.resolve('stopped'),
    mustRevert: () => world.mustRevert,
    revert: () => ((world.mustRevert = !world.isReachable), Promise.resolve(null)),
  });
  await clock.advance(3_600_000);
  expect([runner.state, runner.holds()]).toEqual(['stopped', [stream]]);
  world.isReachable = true;
  await clock.advance(3000);
  expect([world.mustRevert, runner.holds()]).toEqual([false, []]);
});

it('tries nothing more once it is given up, or its session ends', async () => {
  for (const end of ['cancel', 'session']) {
    let tries = 0;
    const revert = () => ((tries += 1), Promise.resolve(null));
    const { clock, runner, session } = started({
      step: () => Promise.resolve('stopped'),
      mustRevert: () => true,
      revert,
    });
    await clock.advance(4000);
    if (end === 'cancel') runner.cancel();
    else session.abort();
    await clock.advance(60_000);
    expect(tries).toBe(1);
  }
});

it('lets a person decide who asks while its stop is being saved', async () => {
  const saved = Promise.withResolvers<boolean>();
  const temporary = { mustRevert: () => true, revert: () => Promise.resolve(null) };
  const saves = [Promise.resolve(true), saved.promise];
  const { clock, runner } = started({
    step: () => Promise.resolve('stopped'),
    save: () => saves.shift()!,
    ...temporary,
  });
  await clock.advance(0);
  const settled = runner.settle();
  saved.resolve(true);
  await settled;
  expect(runner.state).toBe('stopped');
});

it('is interrupted by the end of its session, and saves nothing afterwards', async () => {
  const { clock, log, runner, session } = started();
  await clock.advance(0);
  session.abort();
  await clock.advance(5000);
  expect([runner.state, log]).toEqual(['interrupted', ['save', 'step']]);
});

it('stops at a bug, and reports it', async () => {
  const { runner, ended } = started({ step: () => Promise.reject(new Error('bug')) });
  await expect(ended).rejects.toThrow('bug');
  expect(runner.state).toBe('stopped');
});
