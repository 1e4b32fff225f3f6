import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { CopyLab } from '#testing/copy-lab.ts';
import { exactly, none } from '#domain/cluster/balance/bounds.ts';
import { uncounted } from '#domain/cluster/balance/copies/copy-balance.ts';

const small = { maxMessages: 100 };
const outage = (lab: CopyLab) =>
  lab.run(10, { messages: 50 }).run(20).run(24, { messages: 500, connection: 'cut' }).run(60);

describe.each(['mirror', 'source', 'older source'] as const)('a %s', (kind) => {
  it('that keeps up with a full upstream skips nothing', () => {
    const lab = new CopyLab({ kind, upstream: small }).run(120, { messages: 600 }).run(30);
    expect(lab.balance).toMatchObject({ state: 'even', skipped: none, copied: exactly(600), forecast: null });
    expect(lab.findings).toEqual([]);
  });

  it('loses what its upstream removes during an outage, and both streams say so', () => {
    const lab = outage(new CopyLab({ kind, upstream: small }));
    expect(lab.truth).toEqual({ copied: 150, skipped: 400 });
    expect(lab.balance).toMatchObject({ state: 'even', skipped: exactly(400), copied: exactly(150) });
    expect([lab.balanceOf('UP').notCopied, lab.balanceOf('S').skipped]).toEqual([exactly(400), exactly(400)]);
    expect(lab.watch.find('upstreamSkipped')).toMatchObject({
      severity: 'P1',
      values: { messages: 400, limit: 'max_msgs', upstreams: ['UP'] },
    });
  });

  it('dates a loss from when its upstream went out of view, and shows no rate meanwhile', () => {
    const lab = new CopyLab({ kind, upstream: small }).run(10, { messages: 50 }).run(20);
    const cutAt = at(lab.watch.ms);
    lab.run(120, { messages: 1200, connection: 'away' });
    expect(lab.balance).toMatchObject({ outOfView: 'upstream', rate: null });
    const { values } = lab.run(60).watch.find('upstreamSkipped')!;
    expect(values['messages']).toBe(lab.truth.skipped);
    expect(cutAt - (values['since'] as { time: number }).time).toSatisfy(
      (earlier: number) => earlier >= 0 && earlier <= 6000,
    );
  });

  it.each([{}, { retention: 'workqueue' }] as const)(
    'loses nothing in an outage of an upstream with room: %o',
    (upstream) => {
      const lab = outage(new CopyLab({ kind, upstream }));
      expect([lab.balance.skipped.least, lab.balance.state, lab.findings]).toEqual([0, 'even', []]);
    },
  );

  it('is warned of before the upstream removes what waits', () => {
    const lab = new CopyLab({ kind, upstream: { maxMessages: 7500 } })
      .run(130, { messages: 1300 })
      .run(70, { messages: 700, connection: 'cut' });
    const { forecast } = lab.balance;
    expect(forecast?.waiting).toBeGreaterThan(600);
    expect(forecast?.waiting).toBeLessThan(800);
    expect(forecast?.loss?.setting).toBe('max_msgs');
    expect(Math.round((forecast?.loss?.left ?? 0) / 60_000)).toBe(11);
    expect(lab.watch.find('upstreamDropsSoon')).toMatchObject({ severity: 'P2', values: { limit: 'max_msgs' } });
  });

  it('that reports no lag and gets heartbeats is stalled if messages wait', () => {
    const lab = new CopyLab({ kind }).run(10, { messages: 209 }).run(10, { messages: 391, connection: 'stuck' });
    lab.run(220, { connection: 'stuck' });
    expect(lab.balance).toMatchObject({ state: 'stalled', lag: null, waiting: { least: 391 }, skipped: none });
    expect(lab.watch.find('streamStalled')).toMatchObject({ severity: 'P2', values: { waiting: 391 } });
    expect(lab.watch.replay.balances.copies.stalled.size).toBe(1);
    expect(lab.run(120).findings).toEqual([]);
  });

  it('with a filter cannot be counted, and may have lost what was removed in an outage', () => {
    const lab = outage(new CopyLab({ kind, upstream: small, settings: { filter_subject: 'up.some' } }));
    expect(lab.balance).toMatchObject({ state: 'unverified', skipped: uncounted });
    expect(lab.findings).toEqual(['upstreamMayBeSkipped P2']);
    expect(lab.watch.find('upstreamMayBeSkipped')?.values['messages']).toBeGreaterThanOrEqual(400);
  });

  it('whose upstream cannot be identified says so, and does not claim that nothing was lost', () => {
    const lab = outage(new CopyLab({ kind, upstream: small, link: { external: '$JS.far.API' } }));
    expect(lab.balance).toMatchObject({
      upstream: null,
      from: 'far',
      state: 'unverified',
      skipped: uncounted,
      waiting: uncounted,
    });
    expect([lab.balanceOf('UP').notCopied, lab.balanceOf('S').skipped]).toEqual([uncounted, uncounted]);
  });
});

it('a mirror whose own limit removes the evidence may have lost messages', () => {
  const lab = outage(new CopyLab({ kind: 'mirror', upstream: small, stream: small }));
  expect(lab.balance.skipped.most).toBe(400);
  expect(lab.findings).toEqual([expect.stringMatching(/^upstream(MayBe)?Skipped/)]);
});

describe.each(['source', 'older source'] as const)('a stream with subjects of its own and a %s', (kind) => {
  it('stores messages twice if they are the subjects of the upstream', () => {
    const lab = new CopyLab({ kind, stream: { subjects: ['>'] } }).run(10, { messages: 100, direct: 100 }).run(60);
    expect(lab.watch.find('upstreamDoubled')).toMatchObject({ values: { subjects: ['up.>'], messages: 100 } });
  });

  it('does not if the subjects differ, or the messages come only through the source', () => {
    const apart = new CopyLab({ kind, stream: { subjects: ['own'] } }).run(60, { messages: 100, direct: 100 });
    const denied = new CopyLab({ kind, stream: { subjects: ['>'] } }).run(60, { messages: 100 });
    expect([apart.run(40).findings, denied.run(40).findings]).toEqual([[], []]);
  });
});

describe.each(['source', 'older source'] as const)('a %s that resumes after an outage', (kind) => {
  const cut = (options = {}) =>
    new CopyLab({ kind, ...options }).run(20, { messages: 100 }).run(40, { messages: 200, connection: 'cut' });

  it('is reported with the number of messages that it has delivered again', () => {
    const lab = cut().repeat(50).run(20, { messages: 100 }).run(60);
    expect(lab.findings).toEqual(['upstreamRepeated P2']);
    expect(lab.watch.find('upstreamRepeated')?.values).toMatchObject({ messages: 50, upstreams: ['UP'] });
  });

  it('is also reported if its upstream is a work queue', () => {
    const lab = cut({ upstream: { retention: 'workqueue' } }).run(60);
    expect(lab.repeat(7).run(60).watch.find('upstreamRepeated')?.values).toMatchObject({ messages: 7 });
  });

  it('is not reported if it only catches up, also after a stall', () => {
    const stalled = new CopyLab({ kind }).run(90, { messages: 300, connection: 'stuck' });
    expect([cut().run(120).findings, stalled.run(120).findings]).toEqual([[], []]);
  });

  it('is not blamed for the delete markers that the server stores', () => {
    const lab = cut({ stream: { other: { subject_delete_marker_ttl: 1e9 } } });
    expect(lab.repeat(50).run(120).findings).toEqual([]);
  });
});

it('a source that stalls after an outage has skipped nothing, although its stream has publishers of its own', () => {
  const lab = new CopyLab({
    kind: 'older source',
    upstream: { retention: 'workqueue' },
    stream: { subjects: ['own'] },
  });
  lab.run(20, { messages: 40, direct: 20 }).run(40, { messages: 80, direct: 40, connection: 'cut' });
  lab.run(10, { messages: 20, direct: 10 }).run(120, { messages: 240, direct: 120, connection: 'stuck' });
  expect(lab.truth.skipped).toBe(0);
  expect(lab.balance).toMatchObject({ state: 'stalled', skipped: { least: 0 } });
});

it('a link that is cut for long may have skipped no more than its upstream has removed', () => {
  const lab = new CopyLab({ kind: 'older source', upstream: small, settings: { filter_subject: 'up.some' } });
  lab.run(20, { messages: 50 }).run(120, { messages: 1000, connection: 'cut' }).run(60);
  const { messages } = lab.watch.find('upstreamMayBeSkipped')!.values;
  expect(messages).toBeGreaterThanOrEqual(lab.truth.skipped);
  expect(messages).toBeLessThanOrEqual(1050);
});
