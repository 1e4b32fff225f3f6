/** Single steps of a handover from `OLD` to `NEW`. A person can edit a stream while its run is stopped, and no step may undo that. */
import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { conversionSteps, failoverSteps } from '#domain/handovers/course.ts';
import type { HandoverStep } from '#domain/handovers/handover.ts';
import type { HandoverRecord } from '#domain/handovers/record.ts';
import { closedSettings, mirrorSettings, provisionalSettings } from '#domain/handovers/settings.ts';
import { err, ok } from '#lib/result.ts';
import { scriptedSite, type ScriptedStreams } from '#testing/handovers/scripted-streams.ts';
import { mirrorAgain } from './come-back-steps.ts';
import { placeConsumers, resumeConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import { HandoverStream } from './handover-stream.ts';
import { deleteOriginal, keepOriginal } from './last-steps.ts';
import type { HandoverSite } from './site.ts';
import { attempt } from './step-error.ts';
import type { HandoverContext, Step } from './step.ts';
import { copyByMirror, detachMirror, openCopy, verifyCopy } from './stream-steps.ts';
import { reopen } from './take-back.ts';

type Planned = Record<'old' | 'wanted', JsonObject> &
  Partial<Pick<HandoverRecord, 'kind' | 'steps' | 'verifiedTo' | 'lastSeq'>>;

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

function scriptedStep(step: Step, name: HandoverStep['name'], planned: Planned, world: ScriptedStreams) {
  const site = scriptedSite(world) as HandoverSite;
  let now = 0;
  const clock = {
    now: () => localMs(now),
    after(ms: number, then: () => void) {
      now += ms;
      queueMicrotask(then);
      return () => undefined;
    },
  };
  const { signal } = new AbortController();
  const patience = { clock, signal, timeout: 1000 };
  const { kind = 'convert', steps = conversionSteps('mirror', 1), verifiedTo = 0, lastSeq = 0 } = planned;
  const record = {
    id: 'run',
    kind,
    legs: [{ to: { cluster: null } }],
    steps,
    step: steps.findIndex((one) => one.name === name),
    old: JSON.stringify(planned.old),
    wanted: JSON.stringify(planned.wanted),
    verifiedTo,
    lastSeq,
    closedAt: null,
    consumers: [],
    untouched: [],
    placed: [],
    tally: {},
  };
  const [from, to] = ['OLD', 'NEW'].map((stream) => new HandoverStream(site, keyOf(stream), patience));
  const ignore = () => undefined;
  const save = (change: object) => (Object.assign(record, change), Promise.resolve());
  const context = { deps: { clock }, signal, record, from, to, note: ignore, report: ignore, save };
  return attempt(() => step(context as unknown as HandoverContext));
}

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
  expect(await scriptedStep(step, name, planned, world)).toEqual(ok(undefined));
  return { ...world.deleted, ...streams };
}

describe('an edit of the stream that takes over', () => {
  it.for([
    { name: 'open', step: openCopy, before: mirror, after: provisional },
    { name: 'place', step: placeConsumers, before: provisional, after: provisional },
    { name: 'place', step: placeConsumers, before: mirror, after: provisional },
    { name: 'resume', step: resumeConsumers, before: provisional, after: provisional },
    { name: 'keep', step: keepOriginal, before: provisional, after: { ...wanted, deny_delete: false } },
    { name: 'keep', step: keepOriginal, before: wanted, after: wanted },
    { name: 'keep', step: keepOriginal, before: mirror, after: { ...wanted, deny_delete: false } },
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

describe('a copy that an earlier attempt has compared', () => {
  const all = Array.from({ length: 20 }, (_, at) => at + 1);
  const record = { old, wanted, verifiedTo: 20 };
  const streams = () => ({ OLD: { ...old, ...edit }, NEW: { ...mirror, ...edit } });

  it.for([
    { copied: all, outcome: ok(undefined) },
    { copied: all.filter((seq) => seq !== 7), outcome: err({ kind: 'differs', sequence: 7 }) },
  ])('is compared again, because a person may have removed messages from it (%#)', async ({ copied, outcome }) => {
    const world = { streams: streams(), messages: { OLD: all, NEW: copied } };
    expect(await scriptedStep(verifyCopy, 'verify', record, world)).toEqual(outcome);
  });

  it('differs once the planned limit, which was sent to start its replica, has removed messages', async () => {
    const world = { streams: streams(), messages: { OLD: all, NEW: all }, unstarted: ['NEW'] };
    expect(await scriptedStep(copyByMirror, 'mirror', record, world)).toEqual(ok(undefined));
    expect(await scriptedStep(verifyCopy, 'verify', record, world)).toEqual(err({ kind: 'differs', sequence: 1 }));
  });
});

describe('a successor that was deleted and created again', () => {
  const all = [1, 2, 3];
  const gone = err({ kind: 'streamGone' });
  const recreated = (settings: JsonObject) => ({
    streams: { OLD: closedOld, NEW: settings },
    messages: { OLD: all, NEW: [...all, 4] },
    rewritten: ['NEW'],
  });

  it.for([provisional, { ...old, name: 'NEW' }])('is no reason to delete the original (%#)', async (settings) => {
    const world = recreated(settings);
    const record = { old, wanted, lastSeq: 3, steps: conversionSteps('mirror', 2) };
    expect(await scriptedStep(deleteOriginal, 'delete', record, world)).toEqual(gone);
    expect(world.streams.OLD).toEqual(closedOld);
  });

  it('does not end the conversion as done', async () => {
    expect(await scriptedStep(keepOriginal, 'keep', { old, wanted, lastSeq: 3 }, recreated(wanted))).toEqual(gone);
  });
});

it('removes from a snapshot what has been removed from the closed original since', async () => {
  const restored = closedSettings(provisional, 'run');
  const world = { streams: { OLD: closedOld, NEW: restored }, messages: { OLD: [3, 5], NEW: [1, 2, 3, 4, 5] } };
  const record = { old, wanted, lastSeq: 5, steps: conversionSteps('snapshot', 1) };
  expect(await scriptedStep(openCopy, 'open', record, world)).toEqual(ok(undefined));
  expect(world.messages.NEW).toEqual([3, 5]);
});

// A server that does not run its replica says that the stream is not found, and can respond before all others.
describe('after a crash', () => {
  const replicated = { ...old, name: 'NEW', num_replicas: 2 };
  const promoted = provisionalSettings(replicated, 'run');
  const copy = mirrorSettings(promoted, { name: 'OLD' });
  const silent = err({ kind: 'request', failure: { kind: 'silent' } });
  const record = { old, wanted: replicated };

  it('starts the replica of a mirror that exists, and does not create that mirror again', async () => {
    const world: ScriptedStreams = { streams: { OLD: old, NEW: copy }, unstarted: ['NEW'] };
    expect(await scriptedStep(copyByMirror, 'mirror', record, world)).toEqual(ok(undefined));
    expect(world).toMatchObject({ streams: { NEW: copy }, unstarted: [] });
  });

  it('deletes such a mirror when the conversion is cancelled', async () => {
    const world: ScriptedStreams = { streams: { OLD: old, NEW: copy }, unstarted: ['NEW'] };
    expect(await scriptedStep(deleteCopy, 'mirror', record, world)).toEqual(ok(undefined));
    expect(world.streams).toEqual({ OLD: old });
  });

  it('does not take the old stream for deleted', async () => {
    const world = { streams: { OLD: closedOld, NEW: promoted }, unstarted: ['OLD'] };
    expect(await scriptedStep(keepOriginal, 'keep', record, world)).toEqual(silent);
  });

  it('does not say that a stream no longer exists, unless it is so', async () => {
    const streams = { NEW: { ...copy, num_replicas: 1 } };
    const unstarted = { streams: { ...streams, OLD: old }, unstarted: ['OLD'] };
    expect(await scriptedStep(verifyCopy, 'verify', record, unstarted)).toEqual(silent);
    expect(await scriptedStep(verifyCopy, 'verify', record, { streams })).toEqual(err({ kind: 'streamGone' }));
  });

  it('does not open the old stream again while the new one may be taking writes', async () => {
    const world = { streams: { OLD: closedOld, NEW: promoted }, unstarted: ['NEW'] };
    expect(await scriptedStep(reopen, 'open', record, world)).toEqual(silent);
    expect(world.streams.OLD).toEqual(closedOld);
  });

  it('deletes the name that an abandoned restore has left', async () => {
    const world = { streams: { OLD: closedOld, NEW: closedSettings(promoted, 'run-0-to') }, unstarted: ['NEW'] };
    const bySnapshot = { ...record, steps: conversionSteps('snapshot', 1) };
    expect(await scriptedStep(deleteCopy, 'snapshot', bySnapshot, world)).toEqual(ok(undefined));
    expect(world.streams).toEqual({ OLD: closedOld });
  });

  it('goes on with a mirror whose creation got no response, although servers refuse to create it twice', async () => {
    const world = { streams: { OLD: old }, losesCreateReply: true };
    expect(await scriptedStep(copyByMirror, 'mirror', record, world)).toEqual(ok(undefined));
    expect(world.streams).toEqual({ OLD: old, NEW: copy });
  });

  it('does the same when it makes an old origin a mirror', async () => {
    const again = { name: 'OLD', mirror: { name: 'NEW' } };
    const world = { streams: { NEW: { ...old, name: 'NEW' } }, losesCreateReply: true };
    expect(await scriptedStep(mirrorAgain, 'mirrorAgain', { old, wanted: again }, world)).toEqual(ok(undefined));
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
});
