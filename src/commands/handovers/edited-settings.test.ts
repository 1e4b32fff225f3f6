/** The settings that each step sends. A person can edit a stream while its run is stopped, and no step may undo that. */
import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../domain/config/schema/write';
import { failoverSteps } from '../../domain/handovers/course';
import type { HandoverStep } from '../../domain/handovers/handover';
import { closedSettings, mirrorSettings, provisionalSettings } from '../../domain/handovers/settings';
import { ok } from '../../lib/result';
import { scriptedStep, type ScriptedStreams } from '../../testing/handovers/scripted-step';
import { placeConsumers, resumeConsumers } from './consumer-steps';
import { deleteCopy } from './delete-copy';
import type { Step } from './step';
import { copyByMirror, deleteOriginal, detachMirror, openCopy } from './stream-steps';
import { reopen } from './take-back';

const old = { name: 'OLD', subjects: ['s.>'], retention: 'limits', max_msgs: 10, deny_purge: true, metadata: {} };
const wanted = { ...old, name: 'NEW', retention: 'interest' };
const provisional = provisionalSettings(wanted, 'run');
const closedOld = closedSettings(old, 'run');
const mirror = mirrorSettings(provisional, { name: 'OLD' });
const edit = { max_msgs: 1000, description: 'Edited' };

/** Resolves with the last settings of each stream. */
async function take(step: Step, name: HandoverStep['name'], streams: Record<string, JsonObject>, kind = 'convert') {
  const failover = { kind: 'failOver', steps: failoverSteps(false), wanted: { ...old, name: 'NEW' } } as const;
  const planned = { old, wanted, ...(kind === 'failOver' && failover) };
  // A replicated stream has no leader until an update has started its other replica.
  const world: ScriptedStreams = { streams, leaderless: Object.keys(streams) };
  expect(await scriptedStep(step, name, planned, world)).toEqual(ok(null));
  return { ...world.deleted, ...streams };
}

describe('an edit of the stream that takes over', () => {
  it.for([
    { name: 'open', step: openCopy, before: mirror, after: provisional },
    { name: 'place', step: placeConsumers, before: provisional, after: provisional },
    { name: 'place', step: placeConsumers, before: mirror, after: provisional },
    { name: 'resume', step: resumeConsumers, before: provisional, after: provisional },
    { name: 'delete', step: deleteOriginal, before: provisional, after: { ...wanted, deny_delete: false } },
    { name: 'delete', step: deleteOriginal, before: wanted, after: wanted },
    { name: 'delete', step: deleteOriginal, before: mirror, after: { ...wanted, deny_delete: false } },
  ] as const)('outlasts the step $name (%#)', async ({ name, step, before, after }) => {
    const streams = await take(step, name, { OLD: closedOld, NEW: { ...before, ...edit } });
    expect(streams['NEW']).toEqual({ ...after, ...edit });
  });

  it('outlasts the promotion in a failover', async () => {
    const detached = closedSettings({ ...old, name: 'NEW' }, 'run');
    const streams = await take(openCopy, 'open', { NEW: { ...detached, ...edit } }, 'failOver');
    expect(streams['NEW']).toMatchObject({ ...edit, subjects: old.subjects });
  });
});

describe('an edit of the stream that gives', () => {
  it('is kept when the stream is opened again', async () => {
    const streams = await take(reopen, 'close', { OLD: { ...closedOld, ...edit } });
    expect(streams['OLD']).toEqual({ ...old, ...edit });
  });

  it('is kept when a failover closes an origin that has come back', async () => {
    const streams = await take(detachMirror, 'detach', { OLD: { ...old, ...edit }, NEW: mirror }, 'failOver');
    expect(streams['OLD']).toMatchObject({ ...edit, metadata: { 'conclave.subjects': 's.>' } });
  });
});

it.for([copyByMirror, deleteCopy])('a mirror whose replica is not running gets its own settings (%#)', async (step) => {
  const leaderless = { ...mirror, ...edit, num_replicas: 2 };
  const streams = await take(step, 'mirror', { OLD: old, NEW: leaderless });
  expect(streams['NEW']).toEqual(leaderless);
});
