import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { domainName } from '#domain/base/ids.ts';
import { bad, unknown, type FindingCandidate } from './finding-rule.ts';
import { advanceTracks, clearAfter, findingOf, raiseAfter, type FindingTracks } from './hysteresis.ts';
import { metaSubject } from './subjects.ts';

const candidate: FindingCandidate = {
  id: 'x',
  code: 'metaNoQuorum',
  severity: 'P1',
  subjects: [metaSubject(domainName(''))],
  values: {},
};

type Round = 'bad' | 'good' | 'unknown';
const verdicts = { bad: bad(candidate), good: [], unknown: unknown('x') };

/** The phase after each poll: `open`, `quiet` or none. */
function phases(rounds: readonly Round[]): readonly string[] {
  let tracks: FindingTracks = new Map();
  return rounds.map((round, index) => {
    tracks = advanceTracks(tracks, verdicts[round], at(index));
    const track = tracks.get('x');
    return track?.raised ? findingOf(track).phase : '-';
  });
}

describe('a finding', () => {
  it.each<[readonly Round[], readonly string[]]>([
    [['bad'], ['-']],
    [
      ['bad', 'bad'],
      ['-', 'open'],
    ],
    [
      ['bad', 'good', 'bad'],
      ['-', '-', '-'],
    ],
    [
      ['bad', 'bad', 'good', 'good', 'good'],
      ['-', 'open', 'quiet', 'quiet', '-'],
    ],
    [
      ['bad', 'bad', 'good', 'bad', 'good', 'good', 'good'],
      ['-', 'open', 'quiet', 'open', 'quiet', 'quiet', '-'],
    ],
    [
      ['bad', 'unknown', 'bad', 'unknown'],
      ['-', '-', 'open', 'open'],
    ],
    [
      ['bad', 'bad', 'unknown', 'unknown', 'unknown', 'unknown'],
      ['-', 'open', 'open', 'open', 'open', 'open'],
    ],
    [
      ['bad', 'bad', 'good', 'good', 'unknown', 'good'],
      ['-', 'open', 'quiet', 'quiet', 'quiet', '-'],
    ],
  ])('after %j is %j', (rounds, expected) => {
    expect(phases(rounds)).toEqual(expected);
  });

  it('is dated from its first bad poll, or from the time given by the data', () => {
    const twice = (first: FindingCandidate) =>
      advanceTracks(advanceTracks(new Map(), bad(first), at(1)), bad(first), at(2)).get('x');
    expect(twice(candidate)).toMatchObject({ firstSeen: at(1), lastSeen: at(2) });
    expect(twice({ ...candidate, since: at(-9) })).toMatchObject({ firstSeen: at(-9), lastSeen: at(2) });
  });

  it('is raised only once the evidence itself has been bad for long enough', () => {
    let tracks: FindingTracks = new Map();
    const raised = [0, 0, 0, 15, 15, 30].map((polledAt, index) => {
      tracks = advanceTracks(tracks, bad({ ...candidate, holdFor: 30, asOf: at(polledAt) }), at(index * 100));
      return tracks.get('x')?.raised;
    });
    expect(raised).toEqual([false, false, false, false, false, true]);
  });

  it.each([
    [{}, false],
    [{ maxGap: 900_000 }, true],
  ])('with %j is raised by evidence from before and after a gap of ten minutes: %s', (own, raised) => {
    const polled = (ms: number) => bad({ ...candidate, ...own, holdFor: 30_000, asOf: at(ms) });
    const stale = advanceTracks(advanceTracks(new Map(), polled(0), at(0)), polled(0), at(598_000));
    const fresh = advanceTracks(stale, polled(600_000), at(600_000));
    expect(fresh.get('x')?.raised).toBe(raised);
    expect(advanceTracks(fresh, polled(630_000), at(630_000)).get('x')?.raised).toBe(true);
  });

  test.prop([fc.array(fc.constantFrom<Round>('bad', 'good', 'unknown'), { maxLength: 30 })])(
    'opens only after enough bad polls and closes only after enough good ones',
    (rounds) => {
      const seen = phases(rounds);
      const reported = rounds.map((round, index) => ({
        round,
        phase: seen[index] ?? '-',
        before: seen[index - 1] ?? '-',
      }));
      const known = reported.filter(({ round }) => round !== 'unknown');
      known.forEach(({ phase, before }, index) => {
        const last = (count: number) =>
          known.slice(Math.max(0, index + 1 - count), index + 1).map(({ round }) => round);
        if (phase === 'open' && before === '-') expect(last(raiseAfter)).toEqual(['bad', 'bad']);
        if (phase === '-' && before !== '-') expect(last(clearAfter)).toEqual(['good', 'good', 'good']);
      });
      for (const { round, phase, before } of reported) if (round === 'unknown') expect(phase).toBe(before);
    },
  );
});
