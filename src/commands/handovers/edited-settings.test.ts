/** The settings that each step sends. A person can edit a stream while its run is stopped, and no step may undo that. */
import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '../../domain/base/ids';
import { localMs } from '../../domain/base/time';
import type { JsonObject } from '../../domain/config/schema/write';
import { conversionSteps, failoverSteps } from '../../domain/handovers/course';
import type { HandoverStep } from '../../domain/handovers/handover';
import { closedSettings, mirrorSettings, provisionalSettings } from '../../domain/handovers/settings';
import { ok } from '../../lib/result';
import { placeConsumers, resumeConsumers } from './consumer-steps';
import { deleteCopy } from './delete-copy';
import type { ApiRequest, HandoverSite } from './site';
import { SiteStream } from './site-stream';
import type { HandoverContext, Step } from './step';
import { copyByMirror, deleteOriginal, detachMirror, openCopy } from './stream-steps';
import { reopen } from './take-back';

const old = { name: 'OLD', subjects: ['s.>'], retention: 'limits', max_msgs: 10, deny_purge: true, metadata: {} };
const wanted = { ...old, name: 'NEW', retention: 'interest' };
const provisional = provisionalSettings(wanted, 'run');
const closedOld = closedSettings(old, 'run');
const mirror = mirrorSettings(provisional, { name: 'OLD' });
const edit = { max_msgs: 1000, description: 'Edited' };
const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

/** Takes one step on two streams that respond as servers do, and resolves with their settings afterwards. */
async function take(step: Step, name: HandoverStep['name'], streams: Record<string, JsonObject>, kind = 'convert') {
  const updated = new Set<string>();
  function respond({ tokens: [subject, verb, stream = ''], body }: ApiRequest) {
    if (subject === 'CONSUMER') return { consumers: [], missing: [], total: 0, limit: 256 };
    if (verb === 'UPDATE') {
      streams[stream] = JSON.parse(body) as JsonObject;
      updated.add(stream);
    }
    // A replicated stream has no leader until an update has started its other replica.
    const cluster = updated.has(stream) ? { leader: 'n1' } : {};
    const state = { messages: 0, bytes: 0, first_seq: 0, last_seq: 0 };
    return { type: 'io.nats.jetstream.api.v1.stream_info_response', config: streams[stream], state, cluster };
  }
  const site = {
    request: (_api, request) => Promise.resolve(ok(new TextEncoder().encode(JSON.stringify(respond(request))))),
    publish: () => Promise.resolve({ ok: false, error: { kind: 'silent' } }),
    shortReplicas: () => Promise.resolve([]),
  } as Pick<HandoverSite, 'request' | 'publish' | 'shortReplicas'> as HandoverSite;
  const clock = {
    now: () => localMs(0),
    after: (_ms: number, then: () => void) => (queueMicrotask(then), () => undefined),
  };
  const patience = { clock, signal: new AbortController().signal, ms: 0 };
  const steps = kind === 'convert' ? conversionSteps('mirror', 1) : failoverSteps(false);
  const record = {
    id: 'run',
    kind,
    legs: [{}],
    steps,
    step: steps.findIndex((one) => one.name === name),
    old: JSON.stringify(old),
    wanted: JSON.stringify(kind === 'convert' ? wanted : { ...old, name: 'NEW' }),
    lastSeq: 0,
    closedAt: null,
    consumers: [],
    untouched: [],
    tally: {},
  };
  const [from, to] = ['OLD', 'NEW'].map((stream) => new SiteStream(site, keyOf(stream), patience));
  const context = {
    record,
    from,
    to,
    note: () => undefined,
    report: () => undefined,
    save: () => Promise.resolve(ok(null)),
  };
  expect(await step(context as unknown as HandoverContext)).toEqual(ok(null));
  return streams;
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
