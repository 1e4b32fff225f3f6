import { describe, expect, it } from 'vitest';
import { at, peerOf } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { serverName, type PeerId, type ServerName } from '#domain/base/ids.ts';
import { addEvidence, maxEvidence, pollDuration, settledAfter, type LeaderEvidence } from './leader-evidence.ts';
import { spansOf, type LeaderSpan } from './leader-history.ts';

const servers = ['n1', 'n2', 'n3'];
const names = new Map<PeerId, ServerName>(servers.map((name) => [peerOf(name), serverName(name)]));

const elected = (ms: number, leader: string, id = `e${String(ms)}`): LeaderEvidence => ({
  kind: 'elected',
  at: at(ms),
  id,
  leader: peerOf(leader),
});
const led = (ms: number, leader: string): LeaderEvidence => ({ kind: 'led', at: at(ms), leader: serverName(leader) });
const without = (ms: number, since = ms, why: 'electing' | 'noQuorum' = 'electing'): LeaderEvidence => ({
  kind: 'without',
  at: at(ms),
  since: at(since),
  why,
});
const unseen = (ms: number): LeaderEvidence => ({ kind: 'unseen', at: at(ms) });

const fold = (evidence: readonly LeaderEvidence[]) => evidence.reduce<readonly LeaderEvidence[]>(addEvidence, []);
const lineOf = (...evidence: readonly LeaderEvidence[]) => spansOf(fold(evidence), names);

/** Formats spans as `n1 0-4000 before`, in test time. */
function words(spans: readonly LeaderSpan[]): readonly string[] {
  const ms = (time: number | null) => (time === null ? '' : String(time - at(0)));
  return spans.map((span) => {
    const what =
      span.kind === 'reign' ? `${span.leader.server ?? `peer ${String(span.leader.peer)}`} ${span.begin}` : span.kind;
    return `${what}${span.kind === 'gap' ? ` ${span.why}` : ''} ${ms(span.from)}-${ms(span.to)}`;
  });
}

describe('the leader history', () => {
  it('is empty while nothing is known', () => {
    expect(lineOf()).toEqual([]);
    expect(lineOf(unseen(0), unseen(1_000))).toEqual([]);
  });

  it('starts when a leader is first seen, marked as already leading', () => {
    expect(words(lineOf(led(0, 'n1'), led(5_000, 'n1')))).toEqual(['n1 before 0-']);
  });

  it('changes at the exact time of an election', () => {
    expect(words(lineOf(led(0, 'n1'), led(5_000, 'n1'), elected(7_000, 'n2'), led(7_200, 'n2')))).toEqual([
      'n1 before 0-7000',
      'n2 elected 7000-',
    ]);
  });

  it('relies on responses alone when there are no advisories', () => {
    expect(words(lineOf(led(0, 'n1'), led(5_000, 'n2')))).toEqual(['n1 before 0-5000', 'n2 seen 5000-']);
  });

  it('treats an advisory that follows the response as the same election', () => {
    expect(words(lineOf(led(0, 'n1'), led(5_000, 'n2'), elected(5_030, 'n2')))).toEqual([
      'n1 before 0-5000',
      'n2 elected 5000-',
    ]);
  });

  it('starts a new span when the same server is re-elected', () => {
    expect(words(lineOf(led(0, 'n1'), led(5_000, 'n1'), elected(7_000, 'n1')))).toEqual([
      'n1 before 0-7000',
      'n1 elected 7000-',
    ]);
  });

  it('has a gap from when the leader was last seen until the next election', () => {
    const lost = [without(2_500, 400), without(3_500, 400)];
    expect(words(lineOf(led(0, 'n1'), ...lost, elected(4_700, 'n2')))).toEqual([
      'n1 before 0-400',
      'gap electing 400-4700',
      'n2 elected 4700-',
    ]);
  });

  it('does not end a leadership before it was last seen, whatever loss time the model gives', () => {
    expect(words(lineOf(led(0, 'n1'), led(2_000, 'n1'), without(2_500, 400)))).toEqual([
      'n1 before 0-2000',
      'gap electing 2000-',
    ]);
  });

  it('shows a lost quorum as one gap, even if it began as an election', () => {
    expect(words(lineOf(led(0, 'n1'), without(2_000), without(4_000, 4_000, 'noQuorum'), without(6_000)))).toEqual([
      'n1 before 0-2000',
      'gap noQuorum 2000-',
    ]);
  });

  it('leaves the leader unknown while there was no data, even if it is the same before and after', () => {
    expect(words(lineOf(led(0, 'n1'), unseen(1_000), unseen(2_000), led(9_000, 'n1')))).toEqual([
      'n1 before 0-1000',
      'unseen 1000-9000',
      'n1 seen 9000-',
    ]);
  });

  it('does not mistake the first responses of the first poll for a lost quorum', () => {
    expect(words(lineOf(without(0, 0, 'noQuorum'), led(24, 'n1')))).toEqual(['n1 before 24-']);
    expect(words(lineOf(led(0, 'n1'), unseen(1_000), without(9_000, 9_000, 'noQuorum'), led(9_024, 'n1')))).toEqual([
      'n1 before 0-1000',
      'unseen 1000-9024',
      'n1 seen 9024-',
    ]);
    expect(words(lineOf(without(0, 0, 'noQuorum'), led(5_000, 'n1')))).toEqual([
      'gap noQuorum 0-5000',
      'n1 seen 5000-',
    ]);
  });

  it('does not mistake an election for a lost quorum when responses trickle in after an interruption', () => {
    const few = [without(9_000, 9_000, 'noQuorum'), without(9_100, 9_000), without(12_000, 9_000)];
    expect(words(lineOf(led(0, 'n1'), unseen(1_000), ...few, elected(15_000, 'n2')))).toEqual([
      'n1 before 0-1000',
      'unseen 1000-9000',
      'gap electing 9000-15000',
      'n2 elected 15000-',
    ]);
  });

  it('shows the peer ID while its name is unknown', () => {
    expect(words(lineOf(led(0, 'n1'), elected(1_000, 'n9')))).toEqual([
      'n1 before 0-1000',
      `peer ${peerOf('n9')} elected 1000-`,
    ]);
  });
});

describe('a response in flight when an election was announced', () => {
  it('does not restore the old leader', () => {
    expect(
      words(lineOf(led(0, 'n1'), elected(1_000, 'n2'), led(1_400, 'n1'), without(1_500), led(1_900, 'n2'))),
    ).toEqual(['n1 before 0-1000', 'n2 elected 1000-']);
  });

  it('is trusted after a full poll, on the assumption that the next advisory was lost', () => {
    expect(words(lineOf(led(0, 'n1'), elected(1_000, 'n2'), led(1_400, 'n1'), led(2_000, 'n1')))).toEqual([
      'n1 before 0-1000',
      'n2 elected 1000-2000',
      'n1 seen 2000-',
    ]);
  });

  it('is still trusted the same way once it is old', () => {
    const later = Array.from({ length: 40 }, (_, index) => led(2_000 + index * 5_000, 'n1'));
    expect(words(lineOf(led(0, 'n1'), elected(1_000, 'n2'), led(1_400, 'n1'), led(1_600, 'n1'), ...later))).toEqual([
      'n1 before 0-1000',
      'n2 elected 1000-2000',
      'n1 seen 2000-',
    ]);
  });
});

const leader = fc.constantFrom(...servers);
/** Arbitrary evidence within `ms` milliseconds. */
const within = (ms: number): fc.Arbitrary<LeaderEvidence> => {
  const time = fc.nat(ms);
  return fc.oneof(
    fc.tuple(time, leader).map(([when, who]) => elected(when, who, `e${String(when)} ${who}`)),
    fc.tuple(time, leader).map(([when, who]) => led(when, who)),
    fc
      .tuple(time, fc.nat(3_000), fc.constantFrom('electing' as const, 'noQuorum' as const))
      .map(([when, ago, why]) => without(when, when - ago, why)),
    time.map(unseen),
  );
};
const minute = fc.array(within(settledAfter), { maxLength: 30 });
const byTime = (a: LeaderEvidence, b: LeaderEvidence) => a.at - b.at;

describe('for any evidence', () => {
  test.prop([minute])('leaderships never overlap or leave holes', (evidence) => {
    const spans = lineOf(...evidence);
    for (const [index, span] of spans.entries()) {
      const next = spans[index + 1];
      expect(span.to).toBe(next?.from ?? null);
      if (span.to !== null) expect(span.to).toBeGreaterThan(span.from);
    }
  });

  test.prop([minute.chain((all) => fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })))])(
    'order makes no difference',
    ([evidence, shuffled]) => {
      expect(fold(shuffled)).toEqual(fold(evidence));
    },
  );

  test.prop([minute.chain((all) => fc.tuple(fc.constant(all), fc.subarray(all)))])(
    'duplicates make no difference and keep the same object',
    ([evidence, twice]) => {
      const once = fold(evidence);
      expect(twice.reduce(addEvidence, once)).toBe(once);
    },
  );

  test.prop([minute])('no response overrides a newer election or one in the same poll', (evidence) => {
    const elections = fold(evidence).filter((entry) => entry.kind === 'elected');
    const last = elections.at(-1);
    fc.pre(last !== undefined);
    const spans = lineOf(...evidence, unseen(settledAfter + 2 * pollDuration));
    const reign = spans.find(({ from, to }) => from <= last.at && last.at < (to ?? Infinity));
    expect(reign).toMatchObject({ kind: 'reign', leader: { server: names.get(last.leader) } });
    const next = spans.slice(spans.indexOf(reign!) + 1).find(({ kind }) => kind === 'reign');
    const isWatched = !evidence.some(({ kind, at: when }) => kind === 'unseen' && when >= last.at);
    if (next && isWatched) expect(next.from).toBeGreaterThanOrEqual(last.at + pollDuration);
  });

  test.prop([fc.array(within(20 * settledAfter), { maxLength: 200 })])(
    'dropping redundant evidence does not change the history',
    (evidence) => {
      const sorted = evidence.toSorted(byTime);
      const kept = fold(sorted);
      const unique = sorted.reduce<readonly LeaderEvidence[]>(
        (all, entry) => (all.some((other) => JSON.stringify(other) === JSON.stringify(entry)) ? all : [...all, entry]),
        [],
      );
      // Only `note` defines the order within one millisecond.
      fc.pre(new Set(unique.map(({ at: when }) => when)).size === unique.length);
      expect(spansOf(kept, names)).toEqual(spansOf(unique, names));
    },
  );
});

describe('retained evidence', () => {
  it('does not grow when the same leader is reported for a day', () => {
    let evidence: readonly LeaderEvidence[] = [];
    for (let ms = 0; ms < 86_400_000; ms += 5_000) evidence = addEvidence(evidence, led(ms, 'n1'));
    expect(evidence.length).toBeLessThan(20);
    expect(words(spansOf(evidence, names))).toEqual(['n1 before 0-']);
  });

  it('is capped when the leader changes constantly', () => {
    let evidence: readonly LeaderEvidence[] = [];
    for (let turn = 0; turn < 2 * maxEvidence; turn += 1)
      evidence = addEvidence(evidence, elected(turn * 3_000, servers[turn % 3] ?? ''));
    expect(evidence).toHaveLength(maxEvidence);
    expect(spansOf(evidence, names).length).toBeLessThanOrEqual(200);
  });

  it('ignores evidence that arrives more than a minute late', () => {
    const known = fold([led(0, 'n1'), led(100_000, 'n1')]);
    expect(addEvidence(known, elected(30_000, 'n2'))).toBe(known);
  });
});
