/*
 * What a page said over time, held against what was so: by the processes that ran and the words of the servers themselves.
 */

/** How a stream, or a consumer, was. */
export type Fact =
  | 'well'
  /** A copy lacked what its leader had had for a while. */
  | 'behind'
  /** A copy was gone; the others went on. */
  | 'reduced'
  /** Led, and it took nothing or gave nothing out: full, or with nobody who reads. */
  | 'refusing'
  | 'leaderless'
  /** No server with a copy ran. */
  | 'lost'
  /** A server that ran did not tell in time. */
  | 'open';

export interface DisplayedState {
  /** Mark of the row: ok, busy, warn, crit, unknown. */
  readonly state: string;
  /** Server that is said to lead; empty: none. */
  readonly leader: string;
}

/** Holds from its moment (ms) until the next one. */
export interface Moment<T> {
  readonly at: number;
  readonly value: T;
}
export type Timeline<T> = readonly Moment<T>[];

/** Seconds in which at least one row was wrong, beyond the time that nobody can do without. */
export interface Score {
  /** Called healthy or led, and was not. */
  readonly falseGreen: number;
  /** Called a problem, and all was well. */
  readonly falseAlarm: number;
  /** Called busy, and all was well. */
  readonly amber: number;
  /** Called unknown, and all was well. */
  readonly grey: number;
}

/** One row that was wrong for too long. */
export interface Fault {
  readonly kind: keyof Score;
  readonly row: string;
  readonly said: DisplayedState;
  readonly fact: Fact;
  /** Beginning and end (ms). */
  readonly from: number;
  to: number;
}

export interface ScoringWindow {
  readonly from: number;
  readonly to: number;
  /** So long a wrong word may stand (ms): until the next poll that tells of it. */
  readonly floor: (fact: Fact) => number;
}

const tickMs = 100;

export function valueAt<T>(timeline: Timeline<T>, at: number): T | undefined {
  return timeline.findLast((moment) => moment.at <= at)?.value;
}

/** All that was wrong for longer than it may be. */
export function faults(
  facts: ReadonlyMap<string, Timeline<Fact>>,
  said: ReadonlyMap<string, Timeline<DisplayedState>>,
  { from, to, floor }: ScoringWindow,
): readonly Fault[] {
  const found: Fault[] = [];
  const open = new Map<string, Fault>();
  for (let now = from; now < to; now += tickMs) {
    for (const [row, words] of said) {
      const fact = valueAt(facts.get(row) ?? [], now);
      const word = valueAt(words, now);
      const kind = faultOf(fact, word);
      const known = open.get(row);
      if (kind === null || fact === undefined || word === undefined) open.delete(row);
      else if (known?.kind === kind) known.to = now + tickMs;
      else {
        const fault = { kind, row, said: word, fact, from: now, to: now + tickMs };
        open.set(row, fault);
        found.push(fault);
      }
    }
  }
  return found.filter((fault) => fault.to - fault.from > floor(fault.fact));
}

/** Seconds in which at least one row was wrong, by kind, beyond that time. */
export function score(found: readonly Fault[], { from, to, floor }: ScoringWindow): Score {
  const secondsOf = (kind: keyof Score) => {
    const own = found.filter((fault) => fault.kind === kind);
    let ticks = 0;
    for (let now = from; now < to; now += tickMs)
      if (own.some((fault) => now >= fault.from + floor(fault.fact) && now < fault.to)) ticks += 1;
    return (ticks * tickMs) / 1000;
  };
  return {
    falseGreen: secondsOf('falseGreen'),
    falseAlarm: secondsOf('falseAlarm'),
    amber: secondsOf('amber'),
    grey: secondsOf('grey'),
  };
}

function faultOf(fact: Fact | undefined, said: DisplayedState | undefined): keyof Score | null {
  if (fact === undefined || fact === 'open' || said === undefined) return null;
  if (fact === 'well') return faultByMarkWhenHealthy[said.state] ?? null;
  const isUnled = fact === 'leaderless' || fact === 'lost';
  if (said.state === 'ok' && fact !== 'behind') return 'falseGreen';
  return isUnled && said.leader !== '' ? 'falseGreen' : null;
}

const faultByMarkWhenHealthy: Readonly<Record<string, keyof Score>> = {
  warn: 'falseAlarm',
  crit: 'falseAlarm',
  busy: 'amber',
  unknown: 'grey',
};
