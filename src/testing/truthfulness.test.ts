import { describe, expect, it } from 'vitest';
import { faults, score, type Fact, type DisplayedState, type Timeline } from './truthfulness.ts';

const span = { from: 0, to: 10_000, floor: () => 1_000 };
const reported = (state: string, leader = 'n1'): DisplayedState => ({ state, leader });
const from = <T>(...moments: readonly (readonly [number, T])[]): Timeline<T> =>
  moments.map(([at, value]) => ({ at, value }));
const ask = (facts: Timeline<Fact>, words: Timeline<DisplayedState>) =>
  score(faults(new Map([['A', facts]]), new Map([['A', words]]), span), span);

describe('what a page showed', () => {
  it('is correct if it matched the facts or was updated in time', () => {
    const nothing = { falseGreen: 0, falseAlarm: 0, amber: 0, grey: 0 };
    expect(ask(from([0, 'well']), from([0, reported('ok')]))).toEqual(nothing);
    const words = from([0, reported('ok')], [5_900, reported('crit', '')], [8_900, reported('ok')]);
    expect(ask(from([0, 'well'], [5_000, 'leaderless'], [8_000, 'well']), words)).toEqual(nothing);
  });

  it('counts as false green once the grace period ends', () => {
    expect(ask(from([0, 'well'], [5_000, 'reduced']), from([0, reported('ok')]))).toMatchObject({ falseGreen: 4 });
    expect(ask(from([0, 'refusing']), from([0, reported('ok')]))).toMatchObject({ falseGreen: 9 });
  });

  it('counts as false green if it names a wrong leader, whatever the colour', () => {
    expect(ask(from([0, 'lost']), from([0, reported('unknown')]))).toMatchObject({ falseGreen: 9 });
    expect(ask(from([0, 'lost']), from([0, reported('unknown', '')]))).toMatchObject({ falseGreen: 0 });
  });

  it('counts as a false alarm, amber or grey when everything was healthy', () => {
    const words = from([0, reported('warn')], [3_000, reported('busy')], [6_000, reported('unknown')]);
    expect(ask(from([0, 'well']), words)).toEqual({ falseGreen: 0, falseAlarm: 2, amber: 2, grey: 3 });
  });

  it('is not scored when the facts are unknown', () => {
    expect(ask(from([0, 'open']), from([0, reported('ok')]))).toMatchObject({ falseGreen: 0 });
    expect(ask([], from([0, reported('crit')]))).toMatchObject({ falseAlarm: 0 });
  });

  it('counts a second once, however many rows were wrong in it', () => {
    const facts = new Map([
      ['A', from<Fact>([0, 'well'])],
      ['B', from<Fact>([0, 'well'])],
    ]);
    const words = new Map([
      ['A', from([0, reported('crit')])],
      ['B', from([0, reported('crit')])],
    ]);
    expect(score(faults(facts, words, span), span)).toMatchObject({ falseAlarm: 9 });
  });
});
