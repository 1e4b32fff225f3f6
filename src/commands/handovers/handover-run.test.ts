/** A run that stops while applications wait for it serves them again without a person. */
import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { conversionSteps } from '#domain/handovers/course.ts';
import type { HandoverPlan } from '#domain/handovers/plan.ts';
import { newRecord, type HandoverRecord } from '#domain/handovers/record.ts';
import { closedSettings, mirrorSettings, provisionalSettings } from '#domain/handovers/settings.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { scriptedSite, type ScriptedStreams } from '#testing/handovers/scripted-streams.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { HandoverRun } from './handover-run.ts';
import type { HandoverSite } from './site.ts';

const endOf = (name: string) => ({
  cluster: null,
  stream: streamKey(domainName(''), accountId('APP'), streamName(name)),
});
const old = { name: 'OLD', subjects: ['s.>'], retention: 'limits', metadata: {} };
const wanted = { ...old, name: 'NEW' };

/** The run has closed `OLD`, and the service starts again at this step. */
function restarted(name: string, change: Partial<HandoverRecord> = {}) {
  const clock = fakeClock();
  const mirror = mirrorSettings(provisionalSettings(wanted, 'run'), { name: 'OLD' });
  const world: ScriptedStreams = { streams: { OLD: closedSettings(old, 'run'), NEW: mirror } };
  const disk = { isFull: false };
  const steps = conversionSteps('mirror', 1);
  const legs = [{ from: endOf('OLD'), to: endOf('NEW') }];
  const head = {
    id: 'run',
    kind: 'convert',
    stream: endOf('OLD').stream,
    person: 'ann',
    startedAt: clock.now(),
  } as const;
  const settings = { old: JSON.stringify(old), wanted: JSON.stringify(wanted) };
  const order = { ...settings, canReset: true, mayStrand: false, consumers: [], untouched: [] };
  const record = newRecord(head, { legs, steps } as unknown as HandoverPlan, order);
  const audit = { target: null, actor: () => ({}), keep: () => Promise.resolve() };
  const host = {
    deps: { clock, audit } as unknown as PipelineDeps,
    siteOf: () => scriptedSite(world) as HandoverSite,
    save: () => Promise.resolve(!disk.isFull),
    handOn: () => Promise.resolve(),
    onChange: () => undefined,
    onError: (error: unknown) => expect.soft(error).toBeUndefined(),
  };
  const step = steps.findIndex((one) => one.name === name);
  const run = new HandoverRun(host, { ...record, step, closedAt: clock.now(), ...change });
  return { clock, world, disk, run };
}

it('opens the closed stream again once a cut link is back', async () => {
  const { clock, world, run } = restarted('close');
  world.isCut = true;
  run.restart();
  await clock.advance(80_000);
  expect(run.shown).toMatchObject({ state: 'stopped', keepsWaiting: true });
  world.isCut = false;
  await clock.advance(5000);
  expect(world.streams['OLD']).toEqual(old);
  expect(run.shown).toMatchObject({ state: 'stopped', step: 0, keepsWaiting: false });
});

it('does so too for a run that had stopped before the service did', async () => {
  const { clock, world, run } = restarted('close', { state: 'stopped', trouble: { kind: 'transferFailed' } });
  run.restart();
  await clock.advance(5000);
  expect(world.streams['OLD']).toEqual(old);
});

it('goes on after the switch once the state disk takes writes again', async () => {
  const { clock, disk, run } = restarted('open');
  run.restart();
  disk.isFull = true;
  await clock.advance(60_000);
  expect(run.shown).toMatchObject({ state: 'stopped', trouble: { kind: 'notSaved' }, keepsWaiting: true });
  disk.isFull = false;
  await clock.advance(5000);
  expect(run.shown).toMatchObject({ state: 'done', keepsWaiting: false });
});

it('changes nothing more once a person has given it up', async () => {
  const { clock, world, run } = restarted('close');
  world.isCut = true;
  run.restart();
  await clock.advance(80_000);
  expect(await run.control('abandon', 'ann')).toBe(true);
  world.isCut = false;
  await clock.advance(60_000);
  expect(world.streams['OLD']).toEqual(closedSettings(old, 'run'));
});
