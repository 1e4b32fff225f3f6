/** A server that does not run its replica says that the stream is not found, and can respond before all others. */
import { expect, it } from 'vitest';
import { conversionSteps } from '../../domain/handovers/course';
import { closedSettings, mirrorSettings, provisionalSettings } from '../../domain/handovers/settings';
import { err, ok } from '../../lib/result';
import { scriptedStep, type ScriptedStreams } from '../../testing/handovers/scripted-step';
import { mirrorAgain } from './come-back-steps';
import { deleteCopy } from './delete-copy';
import { copyByMirror, deleteOriginal, verifyCopy } from './stream-steps';
import { reopen } from './take-back';

const old = { name: 'OLD', subjects: ['s.>'], retention: 'limits', metadata: {} };
const wanted = { ...old, name: 'NEW', num_replicas: 2 };
const promoted = provisionalSettings(wanted, 'run');
const mirror = mirrorSettings(promoted, { name: 'OLD' });
const closed = closedSettings(old, 'run');
const silent = err({ kind: 'request', failure: { kind: 'silent' } });
const record = { old, wanted };

it('starts the replica of a mirror that exists, and does not create that mirror again', async () => {
  const world: ScriptedStreams = { streams: { OLD: old, NEW: mirror }, unstarted: ['NEW'] };
  expect(await scriptedStep(copyByMirror, 'mirror', record, world)).toEqual(ok(null));
  expect(world).toMatchObject({ streams: { NEW: mirror }, unstarted: [] });
});

it('deletes such a mirror when the conversion is cancelled', async () => {
  const world: ScriptedStreams = { streams: { OLD: old, NEW: mirror }, unstarted: ['NEW'] };
  expect(await scriptedStep(deleteCopy, 'mirror', record, world)).toEqual(ok(null));
  expect(world.streams).toEqual({ OLD: old });
});

it('does not take the old stream for deleted', async () => {
  const world = { streams: { OLD: closed, NEW: promoted }, unstarted: ['OLD'] };
  expect(await scriptedStep(deleteOriginal, 'delete', record, world)).toEqual(silent);
});

it('does not say that a stream no longer exists, unless it is so', async () => {
  const streams = { NEW: { ...mirror, num_replicas: 1 } };
  const unstarted = { streams: { ...streams, OLD: old }, unstarted: ['OLD'] };
  expect(await scriptedStep(verifyCopy, 'verify', record, unstarted)).toEqual(silent);
  expect(await scriptedStep(verifyCopy, 'verify', record, { streams })).toEqual(err({ kind: 'streamGone' }));
});

it('does not open the old stream again while the new one may be taking writes', async () => {
  const world = { streams: { OLD: closed, NEW: promoted }, unstarted: ['NEW'] };
  expect(await scriptedStep(reopen, 'open', record, world)).toEqual(silent);
  expect(world.streams.OLD).toEqual(closed);
});

it('deletes the name that an abandoned restore has left', async () => {
  const world = { streams: { OLD: closed, NEW: closedSettings(promoted, 'run-0-to') }, unstarted: ['NEW'] };
  const bySnapshot = { ...record, steps: conversionSteps('snapshot', 1) };
  expect(await scriptedStep(deleteCopy, 'snapshot', bySnapshot, world)).toEqual(ok(null));
  expect(world.streams).toEqual({ OLD: closed });
});

it('goes on with a mirror whose creation got no response, although servers refuse to create it twice', async () => {
  const world = { streams: { OLD: old }, losesCreateReply: true };
  expect(await scriptedStep(copyByMirror, 'mirror', record, world)).toEqual(ok(null));
  expect(world.streams).toEqual({ OLD: old, NEW: mirror });
});

it('does the same when it makes an old origin a mirror', async () => {
  const again = { name: 'OLD', mirror: { name: 'NEW' } };
  const world = { streams: { NEW: { ...old, name: 'NEW' } }, losesCreateReply: true };
  expect(await scriptedStep(mirrorAgain, 'mirrorAgain', { old, wanted: again }, world)).toEqual(ok(null));
  expect(world.streams).toMatchObject({ OLD: again });
});

it.for([
  { step: copyByMirror, name: 'NEW', streams: { OLD: old } },
  { step: mirrorAgain, name: 'OLD', streams: { NEW: { ...old, name: 'NEW' } } },
])('leaves a stream alone that another client has just created as $name', async ({ step, name, streams }) => {
  const world = { streams: { ...streams }, createdByOther: { name, subjects: ['other'] } };
  expect(await scriptedStep(step, 'mirror', record, world)).toEqual(err({ kind: 'nameTaken' }));
  expect(world.streams).toEqual({ ...streams, [name]: world.createdByOther });
});
