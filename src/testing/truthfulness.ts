/* Compares what a page showed over time with the ground truth: the running processes and the servers' own reports. */

/** The actual state of a stream or consumer. */
export type Fact =
  | 'well'
  /** A replica lacked data that its leader had held for a while, or its leader could not reach it. */
  | 'behind'
  /** A replica was down; the others kept working. */
  | 'reduced'
  /** It had a leader but accepted or delivered nothing: it was full, or had no reader. */
  | 'refusing'
  | 'leaderless'
  /** No server with a replica was running. */
  | 'lost'
  /** A running server did not report in time. */
  | 'open';

export interface DisplayedState {
  /** The row's mark: ok, busy, warn, crit or unknown. */
  readonly state: string;
  /** The server shown as leader; empty: none. */
  readonly leader: string;
}

/** A value that holds from its time (ms) until the next one. */
export interface Moment<T> {
  readonly at: number;
  readonly value: T;
}
export type Timeline<T> = readonly Moment<T>[];

/** Seconds in which at least one row was wrong, beyond the unavoidable delay. */
export interface Score {
  /** Shown as healthy or as having a leader when it was not. */
  readonly falseGreen: number;
  /** Shown as a problem when healthy. */
  readonly falseAlarm: number;
  /** Shown as busy when healthy. */
  readonly amber: number;
  /** Shown as unknown when healthy. */
  readonly grey: number;
}

/** One row that was wrong for too long. */
export interface Fault {
  readonly kind: keyof Score;
  readonly row: string;
  readonly said: DisplayedState;
  readonly fact: Fact;
  /** Start and end (ms). */
  readonly from: number;
  to: number;
}

export interface ScoringWindow {
  readonly from: number;
  readonly to: number;
  /** The grace period for a wrong state (ms): until the next poll that would reveal it. */
  readonly floor: (fact: Fact) => number;
}

const tickMs = 100;

export function valueAt<T>(timeline: Timeline<T>, at: number): T | undefined {
  return timeline.findLast((moment) => moment.at <= at)?.value;
}

/** Everything that was wrong for longer than the grace period. */
export function faults(
  facts: ReadonlyMap<string, Timeline<Fact>>,
  reported: ReadonlyMap<string, Timeline<DisplayedState>>,
  { from, to, floor }: ScoringWindow,
): readonly Fault[] {
  const found: Fault[] = [];
  const open = new Map<string, Fault>();
  for (let now = from; now < to; now += tickMs) {
    for (const [row, words] of reported) {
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

/** Seconds in which at least one row was wrong beyond the grace period, by kind. */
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

function faultOf(fact: Fact | undefined, reported: DisplayedState | undefined): keyof Score | null {
  if (fact === undefined || fact === 'open' || reported === undefined) return null;
  if (fact === 'well') return faultByMarkWhenHealthy[reported.state] ?? null;
  const isUnled = fact === 'leaderless' || fact === 'lost';
  if (reported.state === 'ok' && fact !== 'behind') return 'falseGreen';
  return isUnled && reported.leader !== '' ? 'falseGreen' : null;
}

const faultByMarkWhenHealthy: Readonly<Record<string, keyof Score>> = {
  warn: 'falseAlarm',
  crit: 'falseAlarm',
  busy: 'amber',
  unknown: 'grey',
};
